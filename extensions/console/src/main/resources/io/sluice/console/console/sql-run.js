// SPDX-License-Identifier: Apache-2.0
/** Runs scripts one statement at a time, and shows their results. */
import { query } from '../sluice.js';
import { call } from './api.js';
import { h } from './dom.js';
import { samples } from './samples.js';
import { Result } from './sql-result.js';

/** @typedef {import('./sql-text.js').Statement} Statement */

/** The node waits for its SQL process, and then for the statement. */
const PATIENCE_MS = 130_000;
/** Of a long script, only the last results stay. */
const OUTPUTS_MAX = 20;

/** What SET and DEFINE have made. The node keeps no session, so it goes with each statement. @type {Record<string, Record<string, string>>} */
export const session = { settings: { 'auto.offset.reset': 'earliest' }, variables: {} };

/** @param {object} request */
export const execute = (request) => call('POST', 'v1/sql', request, PATIENCE_MS).finally(() => void samples.look());

/** @param {Statement} statement @param {HTMLElement} output @param {AbortSignal} signal */
export async function run(statement, output, signal) {
  while (output.children.length > OUTPUTS_MAX) output.firstElementChild.remove();
  if (statement.isQuery) return follow(statement, output, signal);
  const { results, settings, variables } = await execute({ sql: statement.text, ...session });
  Object.assign(session, { settings, variables });
  for (const { message, warnings, columns, rows } of results) {
    warn(output, warnings);
    if (message) output.append(h('p', { class: 'info done' }, message));
    if (!columns) continue;
    const result = new Result(columns, 'fixed');
    rows.every((/** @type {any[]} */ values) => result.add(values));
    result.end();
    output.append(result.element);
  }
}

/** @param {Statement} statement @param {HTMLElement} output @param {AbortSignal} signal */
async function follow({ text, isLive }, output, signal) {
  /** @type {Result | undefined} */
  let result;
  let names = [];
  const onColumns = (columns, isTable, warnings) => {
    names = columns.map((column) => column.name);
    result = new Result(columns, !isLive ? 'fixed' : isTable ? 'table' : 'stream');
    warn(output, warnings);
    output.append(result.element);
  };
  try {
    for await (const { row, key, deleted } of query(new URL('v1/subscribe', location.href).href, text, {}, { ...session, signal, onColumns })) {
      if (!result.add(names.map((name) => row[name]), key, deleted)) break;
    }
  } finally {
    result?.end();
  }
}

/** @param {HTMLElement} output @param {string[]} [warnings] */
function warn(output, warnings = []) {
  output.append(...warnings.map((warning) => h('p', { class: 'info caution' }, warning)));
}
