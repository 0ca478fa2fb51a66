// SPDX-License-Identifier: Apache-2.0
/** Who writes and who reads what, as a graph. It asks nobody. */
import { isInternal, QUERY_PREFIX } from './api.js';
import { count, plural } from './format.js';
import { LATE_SECONDS, pageOf } from './lag.js';

/** `focus` is what the map can show the neighbours of. @typedef {{ id: string, kind: string, name: string, href?: string, focus?: [any, string], note?: string, level?: string | false }} Box */
/** @typedef {{ from: string, to: string, rate?: number | null, lag?: number | null, lagSeconds?: number | null, isDead?: boolean }} Arrow */

/** Neighbours on one side of a box. */
export const FAN_MAX = 10;
/** Beyond the first neighbours, the map goes on only while it has fewer boxes. */
const BOXES_MAX = 24;
/** @type {Record<string, string>} */
const GROUP_KINDS = { share: 'queue', streams: 'streams' };

export class Flows {
  /** @type {Map<string, Box>} */
  boxes = new Map();
  /** By their ends. @type {Map<string, Arrow>} */
  arrows = new Map();

  /** Each member has the rows of a route. @param {{ groups: any[], connectors: any[], connectorTopics: any[], queries: any[], sources: any[] }} known */
  static of({ groups, connectors, connectorTopics, queries, sources }) {
    const flows = new Flows();
    const byName = new Map(groups.map((group) => [group.group, group]));
    for (const { name, topics, group, deadLetterTopic } of connectorTopics) {
      const { state = 'UNASSIGNED', mirror, lag } = connectors.find((each) => each.name === name) ?? {};
      const id = flows.#add('connector', name, { kind: mirror ? 'mirror' : group ? 'sink' : 'source', href: `#/connectors/${encodeURIComponent(name)}`, note: state.toLowerCase(), level: state === 'FAILED' && 'bad' });
      if (group) flows.#read(id, topics, byName.get(group), lag);
      else topics.forEach((/** @type {string} */ topic) => flows.#write(id, topic));
      flows.#write(id, deadLetterTopic, true);
      byName.delete(group);
    }
    for (const query of queries) {
      const id = flows.#add('query', query.id, { href: '#/sql', note: query.state, level: query.state === 'failed' && 'bad' });
      flows.#read(id, sources.filter(({ name }) => query.sources.includes(name)).map(({ topic }) => topic), byName.get(query.group), query.lag);
      flows.#write(id, query.sinkTopic);
    }
    for (const group of byName.values()) flows.#addGroup(group);
    return flows;
  }

  /** @param {any} group */
  #addGroup(group) {
    const topics = group.topics.map((/** @type {any} */ { topic }) => topic);
    const isReady = group.state !== 'NotReady';
    if (group.group.startsWith(QUERY_PREFIX) || (isReady && topics.every(isInternal))) return;
    const id = this.#add('group', group.group, {
      kind: GROUP_KINDS[group.type] ?? 'group',
      href: pageOf(group),
      note: isReady ? plural(group.members, 'member') : 'not ready',
      level: isReady ? group.lagSeconds > LATE_SECONDS && 'warn' : 'bad',
    });
    this.#read(id, topics, group);
    for (const topic of group.writes ?? []) this.#write(id, topic);
    this.#write(id, group.deadLetterTopic, true);
  }

  /** @param {string} kind @param {string} name @param {Partial<Box>} [more] */
  #add(kind, name, more) {
    const id = `${kind} ${name}`;
    if (!this.boxes.has(id)) this.boxes.set(id, { id, kind, name, focus: [kind, name], ...more });
    return id;
  }

  /** @param {string} name */
  topic(name) {
    return this.#add('topic', name, { href: `#/topics/${encodeURIComponent(name)}` });
  }

  /** @param {Arrow} arrow */
  #link(arrow) {
    this.arrows.set(JSON.stringify([arrow.from, arrow.to]), arrow);
  }

  /** @param {string} from @param {string} [topic] */
  #write(from, topic, isDead = false) {
    if (topic && !isInternal(topic)) this.#link({ from, to: this.topic(topic), isDead });
  }

  /** @param {string} to @param {string[]} topics @param {any} [group] which has the figures of each topic @param {number} [lag] of all topics, if the user may not see the group */
  #read(to, topics, group, lag) {
    const figures = new Map(group?.topics.map((/** @type {any} */ each) => [each.topic, each]));
    for (const topic of topics.filter((name) => !isInternal(name))) this.#link({ lag: topics.length === 1 ? lag : null, ...figures.get(topic), from: this.topic(topic), to });
  }

  /** Adds the queues that send their dead letters to a topic. @param {any} topic a row of the overview */
  addDeadLetters({ name, deadLettersOf }) {
    for (const group of deadLettersOf) this.#write(this.#add('group', group, { kind: 'queue', href: pageOf({ group, type: 'share' }) }), name, true);
  }

  /**
   * What lies upstream and downstream of one box.
   * @param {string} id
   * @param {number} unlisted readers of the box that this graph does not have
   */
  around(id, unlisted) {
    const part = new Flows();
    part.boxes.set(id, this.boxes.get(id));
    /** @type {[string, 'from' | 'to', 'from' | 'to'][]} */
    const steps = [[id, 'to', 'from'], [id, 'from', 'to']];
    for (const [here, near, far] of steps) {
      const all = [...this.arrows.values()].filter((arrow) => arrow[near] === here).sort((a, b) => (b.lagSeconds ?? 0) - (a.lagSeconds ?? 0));
      const shown = all.slice(0, here === id ? FAN_MAX : Math.max(0, Math.min(FAN_MAX, BOXES_MAX - part.boxes.size)));
      for (const arrow of shown) {
        if (!part.boxes.has(arrow[far])) steps.push([arrow[far], near, far]);
        part.boxes.set(arrow[far], this.boxes.get(arrow[far]));
        part.#link(arrow);
      }
      const left = all.length - shown.length + (here === id && near === 'from' ? unlisted : 0);
      if (left > 0) part.#addMore(this.boxes.get(here), near, left);
    }
    return part;
  }

  /** @param {Box} box @param {'from' | 'to'} near the end at which the box is @param {number} left */
  #addMore(box, near, left) {
    const id = this.#add('more', `${near} ${box.id}`, { name: `and ${count(left)} more`, focus: undefined, href: box.href + (box.kind === 'topic' && near === 'from' ? '/consumers' : '') });
    this.#link(near === 'from' ? { from: box.id, to: id } : { from: id, to: box.id });
  }

  /** Adds the figures of topics. The broker knows how much is written to a topic, but not by whom. @param {any[]} topics rows of the overview */
  describe(topics) {
    for (const topic of topics.filter(({ name }) => this.boxes.has(`topic ${name}`))) {
      const to = `topic ${topic.name}`;
      Object.assign(this.boxes.get(to), { note: plural(topic.records, 'record'), level: topic.counted < topic.partitions && 'bad' });
      const writers = [...this.arrows.values()].filter((arrow) => arrow.to === to);
      if (writers.length === 1) writers[0].rate = topic.rate;
      else if (!writers.length && (topic.rate > 0 || topic.rates)) this.#link({ from: this.#add('clients', topic.name, { name: 'Producers', focus: undefined }), to, rate: topic.rate });
    }
  }
}
