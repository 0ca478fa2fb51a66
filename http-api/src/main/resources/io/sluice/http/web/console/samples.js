// SPDX-License-Identifier: Apache-2.0
/**
 * What the page knows of the cluster. Nothing is kept on the server for it: the page asks every two seconds, as long as somebody looks, and remembers a
 * quarter of an hour. Where asking takes long it asks less often.
 */
import { allPages, get, listPath } from './api.js';
import { lagOf } from './lag.js';

const EVERY_MS = 2_000;
const KEPT_MS = 15 * 60_000;
/** A look right after another, because something was changed, is too short for a rate and adds no point. */
const SHORTEST_MS = EVERY_MS / 2;
/** Groups that the node checks in one request, the most that it allows. */
const CHECKED_MAX = 1_000;
/** At most a fifth of the time is spent on asking. */
const PAUSE = 4;
/** A look does not wait longer for a list. */
const SLOW_MS = 1_000;

/** Values over time. A null is a gap: nobody looked, or nobody knew. */
export class Series {
  points = [];

  add(at, value) {
    const last = this.points.at(-1);
    if (last && at - last.at < SHORTEST_MS) return;
    if (last && at - last.at > 4 * EVERY_MS && at - last.at > 3 * (last.step ?? EVERY_MS)) this.points.push({ at: at - 1, value: null });
    this.points.push({ at, value: value ?? null, step: last ? at - last.at : EVERY_MS });
    while (this.points[0].at < at - KEPT_MS) this.points.shift();
  }

  get last() {
    return this.points.at(-1)?.value ?? null;
  }
}

/** The last answer to a request, and why the last attempt failed. Both are missing until the node has answered. @typedef {{ value?: any, error?: any }} Answer */

/** An answer that is asked for again and again. A slow one is asked for less often, and tells when it has arrived. */
class Polled {
  value;
  error;
  #load;
  #onLate;
  #due = 0;

  /** @param {() => Promise<any>} load @param {() => void} onLate */
  constructor(load, onLate) {
    this.#load = load;
    this.#onLate = onLate;
  }

  async refresh() {
    const began = performance.now();
    if (began < this.#due) return;
    const isFirst = !this.value;
    this.#due = Infinity;
    try {
      this.value = await this.#load();
      this.error = undefined;
    } catch (error) {
      this.error = error;
    }
    const took = performance.now() - began;
    this.#due = took < SLOW_MS || isFirst || this.error ? 0 : performance.now() + took * PAUSE;
    if (took >= SLOW_MS) this.#onLate();
  }
}

/**
 * Tells `change` after each look. A look asks for the totals of the cluster and for the first page of topics and of groups, so that these have a history when their page is opened.
 * It also asks for whatever the current page has read since the last `change`.
 */
class Samples extends EventTarget {
  session = null;
  cluster = null;
  nodes = [];
  problem = null;
  at = null;
  /** By path. @type {Map<string, Polled>} */
  #answers = new Map();
  /** @type {Set<string>} */
  #wanted = new Set();
  #series = new Map();
  /** By name: each topic as it was when its last rate was computed. */
  #counted = new Map();
  /** The same for the totals. */
  #totals = null;
  #timer;
  #looking = false;
  #again = false;

  start() {
    document.addEventListener('visibilitychange', () => document.hidden ? clearTimeout(this.#timer) : this.look());
    return this.look();
  }

  /** Whether the page waits for a first answer. */
  get isLoading() {
    const isOpen = (answer) => answer && answer.value === undefined && !answer.error;
    return !this.problem && (this.at === null || [...this.#wanted].some((path) => isOpen(this.#answers.get(path))));
  }

  series(name) {
    if (!this.#series.has(name)) this.#series.set(name, new Series());
    return this.#series.get(name);
  }

  /**
   * The last answer to a request. The request is sent at once if it is new, and again with each look for as long as the page reads it.
   * @param {string} path
   * @param {(path: string) => Promise<any>} [load]
   * @returns {Answer}
   */
  read(path, load = get) {
    this.#wanted.add(path);
    if (!this.#answers.has(path)) this.#add(path, load).refresh().then(() => this.redraw());
    return this.#answers.get(path);
  }

  /** A page of topics as REST describes them, with sums. */
  topics(query = {}) {
    return this.read(topicsPath(query), this.#loadTopics);
  }

  /** Those of these topics that exist, internal ones too. @param {string[]} names */
  topicsNamed(names) {
    return this.read(topicsPath({ internal: 'true', names: names.join() }), async (path) => this.#withSums(await allPages('topics', path)));
  }

  /** The value is null if there is no such topic. @param {string} name @returns {Answer} */
  topic(name) {
    return one(this.topics(), () => this.topicsNamed([name]), (page) => page.topics.find((topic) => topic.name === name));
  }

  /** A page of groups as REST describes them. */
  groups(query = {}) {
    return this.read(listPath('groups', query), this.#loadGroups);
  }

  /** The value is null if there is no such group. @param {string} name @returns {Answer} */
  group(name) {
    const answer = one(this.groups(), () => this.groups({ name }), (page) => page.groups.find((group) => group.group === name));
    const missing = answer.value === null ? this.groups({ name }).value.missing : [];
    return missing.length ? { error: new Error(`The group "${name}" was not found, but node ${missing.join(', ')} did not answer.`) } : answer;
  }

  /** All groups that read a topic, with their offsets in it. @param {string} topic */
  readersOf(topic) {
    return this.read(listPath('groups', { topic, limit: CHECKED_MAX }), (path) => allPages('groups', path));
  }

  /** Lets the page draw itself, and so say again what it reads. */
  redraw() {
    this.#wanted.clear();
    this.dispatchEvent(new Event('change'));
  }

  /** Asks now; one look at a time. */
  async look() {
    clearTimeout(this.#timer);
    if (this.#looking) {
      this.#again = true;
      return;
    }
    this.#looking = true;
    const began = performance.now();
    const first = this.at === null;
    try {
      await this.#ask();
      this.problem = null;
    } catch (error) {
      this.problem = error;
    }
    this.#looking = false;
    this.redraw();
    // the first finds everything cold and says nothing of those to come, and a node that is gone may be back at once
    const took = first || this.problem ? 0 : performance.now() - began;
    const wait = this.#again ? 0 : Math.max(EVERY_MS - took, took * PAUSE);
    this.#again = false;
    if (!document.hidden) this.#timer = setTimeout(() => this.look(), wait);
  }

  async #ask() {
    this.session = await get('v1/session');
    const always = [this.#add(topicsPath({}), this.#loadTopics), this.#add(listPath('groups', {}), this.#loadGroups)];
    for (const [path, answer] of this.#answers) {
      if (!this.#wanted.has(path) && !always.includes(answer)) this.#answers.delete(path);
    }
    const refreshed = [...this.#answers.values()].map((answer) => answer.refresh());
    const [cluster, { nodes }] = await Promise.all([get('v1/cluster?totals=true'), get('v1/nodes')]);
    const at = Date.now();
    Object.assign(this, { cluster, nodes, at });
    this.#plotTotals({ ...cluster.totals, at });
    // a partition without a leader can hold up a list, and must not hold up the news of it
    await Promise.race([Promise.all(refreshed), new Promise((resolve) => setTimeout(resolve, SLOW_MS))]);
    this.#forget(at - KEPT_MS);
  }

  /** The answer for a path, which is empty if the path is new. */
  #add(path, load) {
    if (!this.#answers.has(path)) this.#answers.set(path, new Polled(() => load(path), () => this.redraw()));
    return this.#answers.get(path);
  }

  #loadTopics = async (path) => this.#withSums(await get(path));

  #withSums(page) {
    const at = Date.now();
    return { ...page, topics: page.topics.map((topic) => this.#plotTopic(sums(topic, at))) };
  }

  #plotTopic(topic) {
    const before = this.#counted.get(topic.name);
    if (before && topic.at - before.at < SHORTEST_MS) return { ...topic, rate: before.rate };
    const counted = { ...topic, rate: rate(topic, topic.at, before) };
    this.#counted.set(topic.name, counted);
    for (const figure of ['rate', 'bytes']) this.series(`${figure} ${topic.name}`).add(topic.at, counted[figure]);
    return counted;
  }

  #plotTotals(totals) {
    if (this.#totals && totals.at - this.#totals.at < SHORTEST_MS) return;
    this.series('rate').add(totals.at, totalRate(totals, this.#totals));
    this.series('bytes').add(totals.at, totals.counted ? totals.bytes : null);
    this.#totals = totals;
  }

  #loadGroups = async (path) => {
    const page = await get(path);
    const at = Date.now();
    for (const group of page.groups) {
      const { records, seconds } = lagOf(group);
      this.series(`lag ${group.group}`).add(at, records);
      this.series(`seconds ${group.group}`).add(at, seconds);
    }
    return page;
  };

  /** What nobody has looked at since then. */
  #forget(since) {
    for (const [name, series] of this.#series) {
      if (series.points.at(-1)?.at < since) this.#series.delete(name);
    }
    for (const [name, topic] of this.#counted) {
      if (topic.at < since) this.#counted.delete(name);
    }
  }
}

const topicsPath = (query) => listPath('topics', { offsets: 'all', ...query });

/**
 * One entry of a list: from its first page, or else from a request for it alone.
 * @param {Answer} first
 * @param {() => Answer} ask
 * @param {(page: any) => any} find
 * @returns {Answer}
 */
function one(first, ask, find) {
  const { value, error } = first.value && find(first.value) ? first : ask();
  return { value: value && (find(value) ?? null), error };
}

/** Records a second in the whole cluster. Null if the two sums are not of the same partitions, apart from new ones, which begin at 0. */
function totalRate(now, before) {
  if (!before || !now.counted || now.partitions < before.partitions || now.partitions - now.counted !== before.partitions - before.counted || now.written < before.written) return null;
  return ((now.written - before.written) * 1_000) / (now.at - before.at);
}

/** Adds up partitions. What the leader of a partition did not tell is not known; `unknown` counts those. */
function sums(topic, at) {
  const known = topic.partitions.filter((partition) => partition.offsets);
  const total = (value) => (known.length ? known.reduce((sum, partition) => sum + value(partition), 0) : null);
  return {
    ...topic,
    at,
    unknown: topic.partitions.length - known.length,
    leaderless: topic.partitions.filter((partition) => partition.leader == null).length,
    bytes: total((partition) => partition.bytes),
    records: total((partition) => partition.offsets.highWatermark - partition.offsets.start),
  };
}

/** Records a second since an earlier look, over those partitions that were known at both; a topic made anew begins anew. */
function rate(topic, at, before) {
  if (!before || before.id !== topic.id || at <= before.at) return null;
  const gains = topic.partitions.flatMap((partition, i) => {
    const earlier = before.partitions[i]?.offsets;
    return partition.offsets && earlier ? [Math.max(0, partition.offsets.highWatermark - earlier.highWatermark)] : [];
  });
  return gains.length ? (gains.reduce((sum, gain) => sum + gain, 0) * 1_000) / (at - before.at) : null;
}

export const samples = new Samples();
