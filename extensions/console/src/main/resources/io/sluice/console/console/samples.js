// SPDX-License-Identifier: Apache-2.0
/** What the page knows of the cluster. It asks every two seconds, as long as somebody looks. Where asking takes long it asks less often. */
import { allPages, get, listPath, userTopics, withQuery } from './api.js';
import { between, lagOf } from './lag.js';
import { KEPT_MS, Series, SHORTEST_MS } from './series.js';

const EVERY_MS = 2_000;
/** An older answer would give the average of a time in which nobody looked. */
const LONGEST_MS = 60_000;
/** At most a fifth of the time is spent on asking. */
const PAUSE = 4;
/** A look does not wait longer for a list. */
const SLOW_MS = 1_000;

/** The last answer to a request, and why the last attempt failed. Both are missing until the node has answered. @typedef {{ value?: any, error?: any, at?: number }} Answer */

/** An answer that is asked for again and again. A slow one is asked for less often, and tells when it has arrived. */
class Polled {
  value;
  error;
  at;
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
      this.at = Date.now();
      this.error = undefined;
    } catch (error) {
      this.error = error;
    }
    const took = performance.now() - began;
    this.#due = took < SLOW_MS || isFirst || this.error ? 0 : performance.now() + took * PAUSE;
    if (took >= SLOW_MS) this.#onLate();
  }
}

/** Tells `change` after each look. A look asks for the nodes, and for whatever the current page has read since the last `change`. */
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
    return Object.assign(this.#series.get(name), { used: Date.now() });
  }

  /**
   * Begins some series with the node's history.
   * @param {{ topic?: string, group?: string }} subject empty for the cluster
   * @param {Record<string, Series>} series by figure
   * @returns {Answer}
   */
  history(subject, series) {
    const answer = this.read(withQuery('v1/history', subject));
    // the clock of the node may differ from that of the browser
    const times = answer.value?.times.map((/** @type {number} */ at) => at - answer.value.time + answer.at);
    for (const [figure, each] of Object.entries(times ? series : {})) each.remember(times, answer.value[figure]);
    return answer;
  }

  /** The sums over all partitions. Each node goes through all that it leads for them. */
  totals() {
    return this.read('v1/cluster?totals=true', async (path) => this.#plotTotals({ ...(await get(path)).totals, at: Date.now() }));
  }

  /**
   * The last answer to a request. The request is sent at once if it is new, and again with each look for as long as the page reads it.
   * @param {string} path it also names the answer, so all its readers must pass the same `load`
   * @param {(path: string) => Promise<any>} [load]
   * @returns {Answer}
   */
  read(path, load = get) {
    this.#wanted.add(path);
    if (!this.#answers.has(path)) this.#add(path, load).refresh().then(() => this.redraw());
    return this.#answers.get(path);
  }

  /** A page of the users' topics as REST describes them, with sums. */
  topics(query = {}) {
    return this.read(topicsPath(query), this.#loadTopics);
  }

  /** Those of these topics that exist, internal ones too. @param {string[]} names */
  topicsNamed(names) {
    return this.read(topicsPath({ internal: 'true', names: names.join() }), async (path) => this.#withSums(await allPages('topics', path)));
  }

  /** The value is null if there is no such topic. @param {string} name @returns {Answer} */
  topic(name) {
    const { value, error } = this.topicsNamed([name]);
    return { value: value && (value.topics.find((topic) => topic.name === name) ?? null), error };
  }

  /** The value is null if there is no such group. @param {string} name @returns {Answer} */
  group(name) {
    const { value, error } = this.read(listPath('groups', { name }), this.#loadGroups);
    if (value?.missing.length && !value.groups.length) return { error: new Error(`The group "${name}" was not found, but node ${value.missing.join(', ')} did not answer.`) };
    return { value: value && (value.groups[0] ?? null), error };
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
    for (const path of this.#answers.keys()) {
      if (!this.#wanted.has(path)) this.#answers.delete(path);
    }
    const refreshed = [...this.#answers.values()].map((answer) => answer.refresh());
    const [cluster, { nodes }] = await Promise.all([get('v1/cluster'), get('v1/nodes?figures=false')]);
    const at = Date.now();
    Object.assign(this, { cluster, nodes, at });
    // a partition without a leader can hold up a list, and must not hold up the news of it
    await Promise.race([Promise.all(refreshed), new Promise((resolve) => setTimeout(resolve, SLOW_MS))]);
    this.#forget(at - KEPT_MS);
  }

  /** The answer for a path, which is empty if the path is new. */
  #add(path, load) {
    if (!this.#answers.has(path)) this.#answers.set(path, new Polled(() => load(path), () => this.redraw()));
    return this.#answers.get(path);
  }

  #loadTopics = async (path) => this.#withSums(await userTopics(path));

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
    if (this.#totals && totals.at - this.#totals.at < SHORTEST_MS) return totals;
    this.series('rate').add(totals.at, totalRate(totals, this.#totals));
    this.series('bytes').add(totals.at, totals.counted === totals.partitions ? totals.bytes : null);
    this.#totals = totals;
    return totals;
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
      if (series.used < since) this.#series.delete(name);
    }
    for (const [name, topic] of this.#counted) {
      if (topic.at < since) this.#counted.delete(name);
    }
  }
}

const topicsPath = (query) => listPath('topics', { offsets: 'all', ...query });

/** Records a second in the whole cluster. Null if the two sums are not of the same partitions, apart from new ones, which begin at 0. */
function totalRate(now, before) {
  if (!before || now.at - before.at > LONGEST_MS || !now.counted || now.partitions < before.partitions || now.partitions - now.counted !== before.partitions - before.counted || now.written < before.written) return null;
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
    tier: known.some((partition) => partition.tier) && { bytes: total((partition) => partition.tier?.bytes ?? 0), pendingBytes: total((partition) => partition.tier?.pendingBytes ?? 0) },
    records: total((partition) => between(partition.offsets.start, partition.offsets.highWatermark)),
  };
}

/** Records a second since an earlier look, over those partitions that were known at both; a topic made anew begins anew. */
function rate(topic, at, before) {
  if (!before || before.id !== topic.id || at <= before.at || at - before.at > LONGEST_MS) return null;
  const gains = topic.partitions.flatMap((partition, i) => {
    const earlier = before.partitions[i]?.offsets;
    return partition.offsets && earlier ? [Math.max(0, partition.offsets.highWatermark - earlier.highWatermark)] : [];
  });
  return gains.length ? (gains.reduce((sum, gain) => sum + gain, 0) * 1_000) / (at - before.at) : null;
}

export const samples = new Samples();
