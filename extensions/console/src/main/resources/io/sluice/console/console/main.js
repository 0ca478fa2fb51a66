// SPDX-License-Identifier: Apache-2.0
/** The frame of the console: which page is shown, keyboard shortcuts, and whether the node answers. */
import { consoleOf } from './api.js';
import { cluster } from './cluster.js';
import { dialog, h, mark, renew, say } from './dom.js';
import { clock } from './format.js';
import { samples } from './samples.js';
import { isLoggedOut, showSession } from './session.js';

const KEYS = [
  ['c', 'Cluster'], ['m', 'Map'], ['t', 'Topics'], ['g', 'Groups'], ['s', 'Schemas'], ['o', 'Connectors'], ['q', 'SQL'], ['a', 'Access'], ['/', 'search or filter'], ['n', 'new entry (in a list)'],
  ['p', 'pause or resume (in Records)'], ['↑ ↓', 'previous or next record'], ['Enter', 'open the record'], ['Esc', 'close it'], ['← →', 'read the values of a plot'], ['?', 'this list'],
];
const HOMES = { c: '#/', m: '#/map', t: '#/topics', g: '#/groups', s: '#/schemas', o: '#/connectors', q: '#/sql', a: '#/access' };
const main = document.getElementById('room');
const state = document.getElementById('state');
const trouble = document.getElementById('trouble');
let room;
/** The first page does not wait for the files of the others. These follow it at once, and the rest when their page is opened. */
const usual = ['topics.js', 'topic.js', 'group-list.js', 'groups.js', 'queue.js', 'subjects.js', 'subject.js'];
/** By file. @type {Record<string, any>} */
const loaded = {};
const load = async (/** @type {string} */ file) => (loaded[file] = await import(`./${file}`));

function made() {
  // the names of groups and subjects may have a question mark, and those of topics may not
  const [, path, query] = /^(#\/(?:topics|access|transactions|mqtt)[^?]*|#\/groups(?=\?)|.*)\??(.*)/s.exec(location.hash);
  const [, section, name, ...rest] = path.slice(1).split('/').map(unescaped);
  const address = new URLSearchParams(query);
  if (section === 'topics') return name ? from('topic.js', ({ topic }) => topic(name, address, ...rest)) : from('topics.js', ({ topics }) => topics(address));
  if (['groups', 'queues'].includes(section) && !name) return from('group-list.js', ({ groups }) => groups(address));
  if (section === 'groups') return from('groups.js', ({ group }) => group(name));
  if (section === 'queues') return from('queue.js', ({ queue }) => queue(name));
  if (section === 'transactions') return from('transactions.js', ({ transactions }) => transactions(address));
  if (section === 'mqtt') return from('mqtt.js', ({ mqttClients }) => mqttClients(address));
  if (section === 'backups') return from('backups.js', ({ backups }) => backups());
  if (section === 'nodes' && name) return from('node.js', ({ node }) => node(name));
  if (section === 'map') return from('map.js', ({ page }) => page(name, rest[0]));
  if (section === 'access') return from('access.js', ({ page }) => page(name, address));
  if (section === 'schemas') return name ? from('subject.js', ({ subject }) => subject(name, ...rest)) : from('subjects.js', ({ subjects }) => subjects());
  if (section === 'schema-ids') return from('subject.js', ({ schemaById }) => schemaById(name, rest[0]));
  if (section === 'new-subject') return from('subject.js', ({ newSubject }) => newSubject());
  if (['connectors', 'mirrors', 'new-connector'].includes(section)) return from('connectors.js', ({ page }) => page(section, name, ...rest));
  if (section === 'sql') return from('sql.js', ({ page }) => page(section, name));
  return cluster();
}

/** A page, or an empty one until its file has arrived. @param {string} file @param {(exported: any) => any} make */
function from(file, make) {
  if (loaded[file]) return make(loaded[file]);
  const waiting = { title: 'Loading', isWaiting: true, element: h('div'), update() {}, close() {} };
  load(file).then(() => room === waiting && enter(true), () => {
    waiting.isWaiting = false;
    waiting.element.append(h('p', { class: 'problem', role: 'alert' }, 'This page could not be loaded. Reload it when the node answers.'));
  });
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
  document.querySelector('.top [aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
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
  const isLoading = room.isWaiting || samples.isLoading;
  mark(document.body, 'data-loading', isLoading);
  // a failure is told when the page is opened
  if (!isLoading && !samples.problem) usual.splice(0).forEach((file) => load(file).catch(() => {}));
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
samples.start();
enter();
