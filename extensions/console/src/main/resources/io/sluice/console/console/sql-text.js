// SPDX-License-Identifier: Apache-2.0
/** SQL as text: its tokens and statements, and the statements that the page writes. Only quotes and comments are known here; the node finds the mistakes. */

/** @typedef {{ name: string, type: string, key?: boolean }} Column */
/** @typedef {{ name: string, kind: string, topic: string, valueFormat: string, window?: string, columns: Column[] }} Source */
/** @typedef {{ text: string, start: number, isQuery: boolean, isLive: boolean }} Statement */

/** What is never closed takes the rest. A doubled quote counts as two texts. */
const TOKEN = /(?<comment>--.*|\/\*[^]*?\*\/)|(?<space>\s+)|(?<string>'[^']*'?|\/\*[^]*)|`[^`]*`?|"[^"]*"?|(?<figure>\d[\d.]*\b)|(?<word>[\p{L}\w]+)|[^]/gu;
const KEYWORDS = new Set(`ADD ADVANCE ALTER AND AS BEGINNING BETWEEN BY CASE CAST CHANGES CONNECTOR CREATE DEFINE DELETE DESCRIBE DISTINCT DROP ELSE EMIT END EXISTS EXPLAIN FALSE FINAL FROM FULL
  GRACE GROUP HAVING HOPPING IF IN INNER INSERT INTO IS JOIN KEY LEFT LIKE LIMIT NOT NULL ON OR OVER PARTITION PAUSE PERIOD PRIMARY PRINT REPLACE RESUME RIGHT SELECT SESSION SET SHOW SIZE
  STREAM TABLE TERMINATE THEN TRUE TUMBLING VALUES WHEN WHERE WINDOW WITH WITHIN OWNED REASSIGN TO`.split(/\s+/));

export const isNumber = (/** @type {Column} */ column) => /^(INT|BIGINT|DOUBLE|DECIMAL)/.test(column.type);

/** @param {string} script */
export function* tokens(script) {
  for (const { 0: text, index, groups } of script.matchAll(TOKEN)) {
    const kind = KEYWORDS.has(text.toUpperCase()) ? 'keyword' : ['comment', 'space', 'string', 'figure'].find((name) => groups[name]);
    yield { text, index, kind };
  }
}

/** @param {string} script @returns {Statement[]} */
export function statements(script) {
  const found = [];
  let open;
  for (const { text, index, kind } of tokens(script)) {
    if (kind === 'comment' || kind === 'space' || (text === ';' && !open)) continue;
    if (!open) found.push(open = { text, start: index, isQuery: /^(select|print)$/i.test(text), isLive: /^print$/i.test(text) });
    open.text = script.slice(open.start, index + text.length);
    open.isLive ||= /^emit$/i.test(text);
    if (text === ';') open = undefined;
  }
  return found;
}

/** The index in the script of a place in a statement. Columns count code points. @param {Statement} statement */
export function indexOf({ text, start }, line = 1, column = 1) {
  const lines = text.split('\n').slice(0, line);
  return start + [...lines.slice(0, -1), [...lines.at(-1)].slice(0, column - 1).join('')].join('\n').length;
}

/** `${name}` would be read as a variable, even in quotes. @param {string} mark @param {string} text */
const between = (mark, text) => mark + text.replaceAll(mark, mark + mark).replace(/\$\{\w+}/g, (variable) => `$${variable}`) + mark;

export const quoted = (/** @type {string} */ name) => between('`', name);

export const literal = (/** @type {string} */ text) => between("'", text);

/** What can be asked of a source, as titles and statements. @param {Source} source @returns {[string, string][]} */
export function examplesOf(source) {
  const from = quoted(source.name);
  const follow = `SELECT * FROM ${from} EMIT CHANGES;`;
  if (source.kind === 'table' || source.window) return [['Follow it', follow], ['Look up rows', `SELECT * FROM ${from} LIMIT 100;`]];
  const texts = source.columns.filter((column) => column.type === 'STRING');
  const group = texts.find((column) => !column.key) ?? texts[0] ?? source.columns.find((column) => !column.type.includes('<'));
  if (!group) return [['Follow it', follow]];
  const numbers = source.columns.filter((column) => isNumber(column) && !column.key && column !== group);
  // a sum of ids or times means nothing
  const amount = numbers.find((column) => /amount|price|total|quantity|count|size|bytes/i.test(column.name)) ?? numbers.find((column) => !/INT/.test(column.type));
  const by = quoted(group.name);
  const figures = `COUNT(*) AS records${amount ? `, SUM(${quoted(amount.name)}) AS total` : ''}`;
  const totals = `SELECT ${by}, ${figures}\n  FROM ${from}\n  GROUP BY ${by}\n  EMIT CHANGES;`;
  return [
    ['Follow it', follow],
    [`Count by ${group.name}`, totals],
    ['Count each minute', `SELECT FROM_UNIXTIME(WINDOWSTART) AS since, ${by}, ${figures}\n  FROM ${from} WINDOW TUMBLING (SIZE 1 MINUTE)\n  GROUP BY ${by}\n  EMIT CHANGES;`],
    ['Keep the counts in a table', `CREATE TABLE ${quoted(`${source.name}_by_${group.name}`.replace(/\W/g, '_').toUpperCase())} AS\n  ${totals}`],
  ];
}
