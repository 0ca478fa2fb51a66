// SPDX-License-Identifier: Apache-2.0
/** The map of the data: all of a small cluster, or the neighbours of one thing. The console loads this file when the page is first opened. */
import { QUERY_PREFIX, withQuery } from './api.js';
import { h, renew, say } from './dom.js';
import { FAN_MAX, Flows } from './flows.js';
import { count } from './format.js';
import { failureLine } from './forms.js';
import { searchBox } from './list.js';
import { Drawing } from './map-drawing.js';
import { mapPage } from './navigation.js';
import { isRestricted, may } from './rights.js';
import { samples } from './samples.js';

await new Promise((onload, onerror) => document.head.append(h('link', { rel: 'stylesheet', href: 'console/map.css', onload, onerror })));

/** A map with more boxes or arrows shows only the neighbours of one. */
const WHOLE_MAX = 40;
const FOUND_MAX = 6;
/** So many of the longest names fit into an address. */
const NAMES_AT_ONCE = 25;

/** @param {string} [kind] @param {string} [name] */
export const page = (kind, name) => new MapPage(kind && name ? { kind, name } : undefined);

class MapPage {
  title = 'Map';
  #drawing = new Drawing();
  #failure = failureLine();
  #note = h('p', { class: 'note named' });
  #empty = h('p', { class: 'info', hidden: true });
  #found = h('p', { class: 'chips', role: 'status' });
  #alone = h('p', { class: 'chips' });
  #unused = h('section', { hidden: true }, h('h2', null, 'Topics without a known writer or reader'), this.#alone);
  #search = '';
  /** @type {{ kind: string, name: string } | undefined} */
  #focus;
  /** What the current update has read. @type {import('./samples.js').Answer[]} */
  #answers = [];

  /** @param {{ kind: string, name: string }} [focus] */
  constructor(focus) {
    this.#focus = focus;
    const search = searchBox('Find on the map', (text) => {
      this.#search = text;
      samples.redraw();
    }, 'Find a name');
    this.#drawing.element.hidden = true;
    this.element = h('div', null, h('div', { class: 'line' }, h('h1', null, 'Map'), h('div', { class: 'tools' }, this.#note, focus && h('a', { class: 'note', href: '#/map' }, 'Start again'), search)),
      this.#found, this.#failure.element, this.#empty, this.#drawing.element, this.#unused);
  }

  /** The rows of a route; none until they have arrived. @param {string} path @param {string} member @param {Record<string, any>} [query] */
  #read(path, member, query = {}) {
    const answer = samples.read(withQuery(path, query));
    this.#answers.push(answer);
    return Object.assign([...answer.value?.[member] ?? []], { total: answer.value?.total ?? 0 });
  }

  #topics = (/** @type {Record<string, any>} */ query) => this.#read('v1/overview/topics', 'topics', query);
  #groups = (/** @type {Record<string, any>} */ query) => this.#read('v1/overview/groups', 'groups', query);

  get #isLoading() {
    return this.#answers.some(({ value, error }) => !value && !error);
  }

  /** Connectors and queries, with the groups in which they read. */
  #engines() {
    const sees = may('DESCRIBE', samples.session) && may('DESCRIBE_CONFIGS', samples.session);
    const { hasQueries } = samples.cluster;
    const connectorTopics = sees ? this.#read('v1/connector-topics', 'connectors') : [];
    return {
      connectorTopics,
      connectors: connectorTopics.length ? this.#read('v1/connectors', 'connectors') : [],
      queries: hasQueries ? this.#read('v1/sql/queries', 'queries') : [],
      sources: hasQueries ? this.#read('v1/sql/sources', 'sources') : [],
      groups: [connectorTopics.length > 0 && 'connect-', hasQueries && QUERY_PREFIX].filter(Boolean).flatMap((search) => this.#groups({ search, limit: 1_000 })),
    };
  }

  update() {
    if (!samples.cluster) return;
    this.#answers = [];
    const engines = this.#engines();
    const flows = (!this.#focus && this.#whole(engines)) || (this.#focus && this.#neighbours(engines));
    const isLoading = this.#isLoading;
    this.#showFound(engines);
    this.#failure.tell(this.#answers.find(({ error }) => error)?.error);
    if (isLoading) return;
    const focus = this.#focus && `${this.#focus.kind} ${this.#focus.name}`;
    this.#empty.hidden = flows?.boxes.size > 0;
    this.#drawing.element.hidden = !this.#empty.hidden;
    say(this.#empty, focus ? `The map has no ${this.#focus.kind} "${this.#focus.name}". It does not exist, or uses no topic${isRestricted() ? ' that you may see' : ''}.` : `Nothing flows yet${isRestricted() ? ' that you may see' : ''}. Producers, connectors, queries, groups and queues appear here with their topics.`);
    say(this.#note, focus ? `The neighbours of ${this.#focus.name}` : '');
    if (this.#empty.hidden) this.#drawing.update(flows, focus);
  }

  /** Null if there is too much; the topic with the most readers then gets the focus. @param {any} engines */
  #whole(engines) {
    const topics = this.#topics({ sort: 'groups', order: 'desc', limit: WHOLE_MAX });
    const groups = this.#groups({ limit: WHOLE_MAX });
    if (this.#isLoading) return null;
    const flows = Flows.of({ ...engines, groups: [...engines.groups, ...groups] });
    topics.forEach(({ name }) => flows.topic(name));
    flows.describe(topics);
    const used = new Set([...flows.arrows.values()].flatMap(({ from, to }) => [from, to]));
    const unused = [...flows.boxes.values()].filter(({ id, kind }) => kind === 'topic' && !used.has(id));
    unused.forEach(({ id }) => flows.boxes.delete(id));
    if (topics.length && Math.max(topics.total, groups.total, flows.boxes.size, flows.arrows.size) > WHOLE_MAX) this.#focus = { kind: 'topic', name: topics[0].name };
    this.#unused.hidden = Boolean(this.#focus) || !unused.length;
    renew(this.#alone, unused, ({ name, href }) => h('a', { href }, name));
    return this.#focus ? null : flows;
  }

  /** Null if the focus does not exist. @param {any} engines */
  #neighbours(engines) {
    // a sink or a query stands for its group
    const owner = this.#focus.kind === 'group' && [...engines.connectorTopics, ...engines.queries].find(({ group }) => group === this.#focus.name);
    if (owner) this.#focus = owner.id ? { kind: 'query', name: owner.id } : { kind: 'connector', name: owner.name };
    const { kind, name } = this.#focus;
    const groups = kind === 'topic' ? this.#groups({ topic: name, sort: 'lag_seconds', order: 'desc', limit: FAN_MAX }) : kind === 'group' ? this.#groups({ name }) : [];
    const [topic] = kind === 'topic' ? this.#topics({ names: name, internal: 'true' }) : [];
    const own = new Set([...engines.connectorTopics, ...engines.queries].map(({ group }) => group));
    const ofEngines = engines.groups.filter((/** @type {any} */ { group }) => own.has(group));
    const all = Flows.of({ ...engines, groups: [...groups, ...ofEngines] });
    if (topic) all.topic(name) && all.addDeadLetters(topic);
    if (!all.boxes.has(`${kind} ${name}`)) return null;
    const known = new Set([...groups, ...ofEngines.filter((/** @type {any} */ group) => group.topics.some((/** @type {any} */ each) => each.topic === name))].map(({ group }) => group));
    const flows = all.around(`${kind} ${name}`, topic ? Math.max(0, topic.groups - known.size) : 0);
    const names = [...flows.boxes.values()].filter((box) => box.kind === 'topic' && box.name !== topic?.name).map((box) => box.name).sort();
    const others = names.flatMap((_, i) => (i % NAMES_AT_ONCE ? [] : this.#topics({ names: names.slice(i, i + NAMES_AT_ONCE).join() })));
    flows.describe(topic ? [topic, ...others] : others);
    // only the readers of the focus are drawn
    for (const other of others) flows.boxes.get(`topic ${other.name}`).note += other.groups ? ` · ${count(other.groups)} reading` : '';
    return flows;
  }

  /** @param {any} engines */
  #showFound({ connectors, queries }) {
    const search = this.#search;
    const matching = (/** @type {string[]} */ names) =>
      names.filter((name) => name.toLowerCase().includes(search.toLowerCase()));
    const matches = Object.entries(search ? {
      topic: this.#topics({ search, limit: FOUND_MAX + 1 }).map(({ name }) => name),
      group: this.#groups({ search, limit: FOUND_MAX + 1 }).map(({ group }) => group),
      connector: matching(connectors.map((/** @type {any} */ { name }) => name)),
      query: matching(queries.map((/** @type {any} */ { id }) => id)),
    } : {});
    const found = matches.flatMap(([kind, names]) => names.slice(0, FOUND_MAX).map((name) => ({ kind, name })));
    const notes = [!found.length && `Nothing matches "${search}".`,
      matches.some(([, names]) => names.length > FOUND_MAX) && 'There are more. Type more of the name.'];
    this.#found.hidden = !search;
    if (this.#isLoading) return;
    renew(this.#found, [...found, ...notes.filter(Boolean).map((name) => ({ name }))], ({ kind, name }) => (kind
      ? h('a', { href: mapPage(kind, name) }, h('small', null, kind), name) : h('span', { class: 'note' }, name)));
  }

  close() {}
}
