// SPDX-License-Identifier: Apache-2.0
/** The frame of the console: which page is shown, keyboard shortcuts, and whether the node answers. */
import { consoleOf } from './api.js';
import { cluster } from './cluster.js';
import { dialog, h, mark, renew, say } from './dom.js';
import { clock } from './format.js';
import { group, groups } from './groups.js';
import { queue } from './queue.js';
import { samples } from './samples.js';
import { isLoggedOut, showSession } from './session.js';
import { newSubject, schemaById, subject } from './subject.js';
import { subjects } from './subjects.js';
import { topic } from './topic.js';
import { topics } from './topics.js';

const KEYS = [
  ['c', 'Cluster'], ['t', 'Topics'], ['g', 'Groups'], ['s', 'Schemas'], ['o', 'Connectors'], ['q', 'SQL'], ['/', 'search or filter'], ['n', 'new topic, subject or connector (in their lists)'],
  ['p', 'pause or resume (in Records)'], ['↑ ↓', 'previous or next record'], ['Enter', 'open the record'], ['Esc', 'close it'], ['← →', 'read the values of a plot'], ['?', 'this list'],
];
const HOMES = { c: '#/', t: '#/topics', g: '#/groups', s: '#/schemas', o: '#/connectors', q: '#/sql' };
const main = document.getElementById('room');
const state = document.getElementById('state');
const trouble = document.getElementById('trouble');
let room;
/** Many clusters use neither connectors nor SQL, so these pages are loaded when one is opened. */
const LOADERS = { Connectors: () => import('./connectors.js'), SQL: () => import('./sql.js') };
/** By title. @type {Record<string, { page: (section: string, ...rest: string[]) => any }>} */
const loaded = {};

function made() {
  // the names of groups and subjects may have a question mark, and those of topics may not
  const [, path, query] = /^(#\/topics\/[^?]*|.*)\??(.*)/s.exec(location.hash);
  const [, section, name, ...rest] = path.slice(1).split('/').map(unescaped);
  if (section === 'topics') return name ? topic(name, new URLSearchParams(query), ...rest) : topics();
  if (section === 'groups') return name ? group(name) : groups();
  if (section === 'queues') return name ? queue(name) : groups();
  if (section === 'schemas') return name ? subject(name, ...rest) : subjects();
  if (section === 'schema-ids') return schemaById(name, rest[0]);
  if (section === 'new-subject') return newSubject();
  if (['connectors', 'mirrors', 'new-connector'].includes(section)) return loaded.Connectors?.page(section, name, ...rest) ?? loading('Connectors');
  if (section === 'sql') return loaded.SQL?.page(section, name) ?? loading('SQL');
  return cluster();
}

/** @param {keyof typeof LOADERS} title */
function loading(title) {
  const waiting = { title, element: h('div'), update() {}, close() {} };
  LOADERS[title]().then((/** @type {any} */ pages) => {
    loaded[title] = pages;
    if (room === waiting) enter(true);
  }, () => waiting.element.append(h('p', { class: 'problem', role: 'alert' }, 'This page could not be loaded. Reload it when the node answers.')));
  return waiting;
}

function unescaped(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function enter(event) {
  document.querySelectorAll('dialog').forEach((box) => box.close());
  room?.close();
  room = made();
  main.replaceChildren(room.element);
  document.title = `${room.title} · Sluice`;
  const section = room.section ?? room.title.toLowerCase();
  for (const anchor of /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll('[data-room]'))) mark(anchor, 'aria-current', anchor.dataset.room === section && 'page');
  update();
  if (event) {
    scrollTo(0, 0);
    main.focus({ preventScroll: true });
  }
}

function changed() {
  showSession();
  const { at } = samples;
  const problem = samples.problem?.status === 401 ? null : samples.problem;
  say(state, problem ? 'offline' : at ? clock(at) : 'loading');
  mark(document.body, 'data-offline', Boolean(problem));
  trouble.hidden = !problem;
  if (problem) renew(trouble, [{ what: problem.message, at, others: samples.nodes.filter((node) => node.live && node.http && !node.answers) }], outage);
  update();
}

/** What a page reads is known only after it has drawn itself. */
function update() {
  room.update();
  mark(document.body, 'data-loading', samples.isLoading);
}

/** What is on the page is old now: since when, and where the cluster can still be seen. */
function outage({ what, at, others }) {
  return h('p', null, h('strong', null, what), ` ${at ? `The page shows the state of ${clock(at)}` : 'The page'} and updates as soon as the node is back.`,
    others.length > 0 && [' Other nodes: ', others.map((entry, i) => [i > 0 && ', ', h('a', { href: consoleOf(entry) }, entry.http)]).flat(), '.']);
}

function key(event) {
  if (isLoggedOut() || event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
  if (event.target.closest('input, textarea, select')) {
    if (event.key === 'Escape') event.target.blur();
    return;
  }
  if (HOMES[event.key]) location.hash = HOMES[event.key];
  else if (event.key === '/') /** @type {HTMLElement | null} */ (main.querySelector('[data-search]'))?.focus();
  else if (event.key === '?') keys();
  else if (room.keys?.[event.key]) room.keys[event.key]();
  else return;
  event.preventDefault();
}

function keys() {
  const box = dialog('Keyboard shortcuts', h('dl', { class: 'pairs' }, KEYS.map(([name, what]) => h('div', null, h('dt', null, h('kbd', null, name)), h('dd', null, what)))),
    h('div', { class: 'line' }, h('button', { type: 'button', autofocus: true, onclick: () => box.close() }, 'Close')));
}

addEventListener('hashchange', enter);
addEventListener('keydown', key);
document.getElementById('keys').addEventListener('click', keys);
document.querySelector('.skip').addEventListener('click', (event) => {
  event.preventDefault();
  main.focus();
});
samples.addEventListener('change', changed);
enter();
samples.start();
