// SPDX-License-Identifier: Apache-2.0
import { subscribe } from '../sluice.js';
import { get, topicPath } from './api.js';
import { encodingToRead, ExactSocket, fromSocket } from './decoded.js';
import { h, mark, say } from './dom.js';
import { Earliest } from './earliest.js';
import { count, plural, rate } from './format.js';
import { between } from './lag.js';
import { rewrite } from './navigation.js';
import { Newest } from './newest.js';
import { HOUR_MS, RecordForm } from './record-form.js';
import { BYTES_MAX, RecordList, SHOWN_MAX } from './record-list.js';
import { inspector } from './record.js';
import { samples } from './samples.js';
import { copyRecords, downloadRecords } from './save.js';
import { addressOf, savedViews } from './saved-views.js';
import { behindTransactions, holes } from './unread.js';

const NEWEST = 50;
const WINDOW = { records: 500, bytes: 4 << 20 };
const RATE_MS = 1_000;
/** After so many records a page is shown, even if another partition may still have earlier ones. */
const COMPARED_MAX = 100_000;
const COMPARED_AT_ONCE = 100;
/** More partitions are counted, not named. */
const NAMED_MAX = 5;

/**
 * @param {string} name of the topic
 * @param {URLSearchParams} view
 * @param {string} [partition] the path can name a partition, and an offset in it
 * @param {string} [offset]
 */
export function tail(name, view, partition, offset) {
  if (partition) view.set('partition', partition);
  if (offset) Object.entries({ from: 'offset', offset }).forEach(([key, value]) => view.set(key, value));
  return new Tail(name, view);
}

/**
 * The records of a topic. Live ones come on top, over the broker's own WebSocket, and the newest that were there before stand below them. From any other place records are read forward, a
 * page at a time. A page that is paused takes no more records, so the credit runs out and the broker waits.
 */
class Tail {
  #name;
  /** As the node described them last. @type {import('./unread.js').Partition[]} */
  #partitions = [];
  /** What `subscribe` returned. @type {any} */
  #subscription;
  /** @type {Newest | undefined} */
  #past;
  /** Missing until it is known. @type {import('./decoded.js').Encoding | undefined} */
  #encoding;
  #query = '';
  #wanted = NEWEST;
  #searching = false;
  #paused = false;
  /** Paused because the page is full. */
  #full = false;
  /** The next offset of each partition behind the full page. @type {Record<string, number>} */
  #behindPage = {};
  /** The page that is being read forward from all partitions. @type {Earliest | undefined} */
  #earliest;
  #resume = () => {};
  /** Records since the start. */
  #read = 0;
  #skipped = 0;
  #rate = 0;
  #since = { at: 0, read: 0 };
  /** @type {object | undefined} */
  #started;
  #timer;

  #form;
  #inspector = inspector({ onField: (path) => this.#form.toggleColumn(path) });
  #list;
  #empty = h('p', { class: 'empty' });
  #more = h('button', { type: 'button', hidden: true, onclick: () => this.#goOn() });
  #problem = h('p', { class: 'problem', role: 'alert', hidden: true });
  #note = h('p', { class: 'info', role: 'status', hidden: true });
  #holes = h('p', { class: 'info', role: 'status', hidden: true });
  #held = h('span');
  #transactions = h('p', { class: 'info', hidden: true }, this.#held, ' ', h('button', { type: 'button', class: 'link', onclick: () => this.#form.uncommitted.click() }, 'Show them'));
  #state = h('span', { role: 'status' });
  #figures = h('span');
  #status = h('p', { class: 'note' }, this.#state, this.#figures);
  #pause = h('button', { type: 'button', 'aria-keyshortcuts': 'p', onclick: () => this.#toggle() }, 'Pause');

  /** @param {string} name @param {URLSearchParams} view */
  constructor(name, view) {
    this.#name = name;
    this.#form = new RecordForm(view, () => this.#start(), () => this.#arrange(), savedViews(name, () => this.#form.view));
    this.#list = new RecordList(name, (record) => this.#inspector.show(record), (path) => this.#form.toggleColumn(path));
    const list = h('div', { class: 'scroll records' }, this.#list.element, this.#empty, h('div', { class: 'more' }, this.#more));
    this.element = h('div', null, this.#form.element, h('div', { class: 'line' }, this.#status, this.#tools()), this.#problem, this.#note, this.#holes, this.#transactions,
      h('div', { class: 'beside' }, list, this.#inspector.element));
    this.keys = { p: () => this.#toggle(), Escape: () => this.#hide() };
    this.#timer = setInterval(() => this.#measure(), RATE_MS);
    this.#start();
  }

  #tools() {
    const shown = () => this.#list.records;
    const uncommitted = h('label', { class: 'check', title: 'Also show the records of open and aborted transactions' }, this.#form.uncommitted, 'read_uncommitted');
    return h('div', { class: 'buttons reading-tools' }, this.#pause, h('button', { type: 'button', onclick: () => this.#clear() }, 'Clear'),
      h('button', { type: 'button', title: 'Copy the records shown, as lines of JSON', onclick: () => copyRecords(shown(), plural(shown().length, 'record')) }, 'Copy'),
      h('button', { type: 'button', title: 'Download the records shown, as lines of JSON', onclick: () => downloadRecords(shown(), `${this.#name}.jsonl`) }, 'Download'), uncommitted);
  }

  #arrange() {
    this.#list.arrange(this.#form.layout);
    rewrite(this.element, addressOf(this.#name, this.#form.view));
  }

  /** @param {any} topic */
  update(topic) {
    if (!topic) return;
    if (this.#encoding === 'base64' && samples.cluster.hasSchemas && !this.#paused) {
      this.#encoding = 'schema';
      this.#start();
    }
    const isOffered = this.#partitions.length === topic.partitions.length;
    this.#partitions = topic.partitions;
    this.#show();
    if (!isOffered) this.#form.offer(topic.partitions.length);
  }

  close() {
    clearInterval(this.#timer);
    this.#stop();
  }

  #stop() {
    this.#started = undefined;
    this.#subscription?.close();
    this.#subscription = undefined;
    this.#past?.close();
    this.#past = undefined;
    this.#searching = false;
    this.#resume();
  }

  async #start() {
    this.#stop();
    this.#paused = this.#full = false;
    this.#read = this.#skipped = this.#rate = 0;
    this.#since = { at: performance.now(), read: 0 };
    this.#wanted = NEWEST;
    this.#problem.hidden = this.#note.hidden = true;
    this.#list.clear(this.#form.isLive);
    this.#arrange();
    this.#query = this.#form.expression;
    const started = this.#started = {};
    // until the subscription says where the newest are
    this.#searching = this.#form.from.value === 'newest';
    this.#show();
    try {
      this.#encoding ??= await encodingToRead();
      const from = await this.#place();
      if (this.#started === started) this.#follow(from);
    } catch (error) {
      if (this.#started === started) this.#fail(error, true);
    }
  }

  async #place() {
    switch (this.#form.from.value) {
      case 'newest': return 'latest';
      case 'hour': return { timestamp: Date.now() - HOUR_MS };
      case 'time': return { timestamp: this.#form.timestamp };
      case 'offset': return { offsets: { [this.#name]: await this.#offsets(Number(this.#form.offset.value) || 0) }, otherwise: 'latest' };
      default: return this.#form.from.value;
    }
  }

  /** A partition that ends before the offset is read from its end on. @param {number} wanted */
  async #offsets(wanted) {
    const { partitions } = await get(topicPath(this.#name, '?offsets=all'));
    const known = partitions.filter((/** @type {any} */ { partition, offsets }) => offsets && ['', String(partition)].includes(this.#form.partition.value));
    const short = known.filter((/** @type {any} */ { offsets }) => offsets.highWatermark < wanted).map((/** @type {any} */ { partition }) => partition);
    if (short.length) {
      const which = short.length > NAMED_MAX ? `${short.length} partitions end` : short.length > 1 ? `Partitions ${short.join(', ')} end` : `Partition ${short[0]} ends`;
      this.#tell(`${which} before offset ${count(wanted)}: only new records are shown from there.`);
    }
    return Object.fromEntries(known.map((/** @type {any} */ { partition, offsets }) => [partition, Math.min(wanted, offsets.highWatermark)]));
  }

  /** @param {any} from */
  #follow(from) {
    const partition = this.#form.partition.value;
    const filter = this.#query || undefined;
    const isolation = this.#form.uncommitted.checked ? 'read_uncommitted' : 'read_committed';
    let isFirst = this.#form.from.value === 'newest';
    this.#beginPage();
    const subscription = this.#subscription = subscribe(new URL('v1/subscribe', location.href).href, {
      topics: [partition === '' ? this.#name : { topic: this.#name, partitions: [Number(partition)] }],
      from, filter, isolation, policy: this.#form.policy.value, key: this.#encoding, value: this.#encoding, WebSocket: ExactSocket, window: WINDOW,
      onGap: (gap) => {
        if (gap.reason === 'dropped') this.#skipped += between(gap.from, gap.to);
        this.#list.add({ gap });
      },
      // the login page reports an ended session, and the subscription continues after it
      onError: (error) => ['NO_TICKET', 'UNAUTHORIZED'].includes(error.code) || this.#fail(error),
      onSubscribed: (positions) => {
        this.#problem.hidden = true;
        // not after each lost connection
        if (!isFirst) return;
        isFirst = false;
        this.#past = new Newest(this.#name, positions[this.#name], this.#encoding, filter, isolation);
        this.#lookBack(this.#past);
      },
    });
    this.#take(subscription);
  }

  /** @param {any} subscription */
  async #take(subscription) {
    try {
      for await (const record of subscription) {
        if (this.#paused) await new Promise((resolve) => (this.#resume = () => resolve(undefined)));
        if (this.#subscription !== subscription) return;
        this.#read++;
        const entry = fromSocket(record);
        const wasFull = this.#earliest && this.#list.isFull;
        this.#earliest?.add(entry);
        if (!wasFull) this.#list.add(entry);
        if (!wasFull || this.#read % COMPARED_AT_ONCE === 0) this.#fill();
        if (this.#full || !this.#empty.hidden) this.#show();
      }
    } catch (error) {
      if (this.#subscription === subscription) this.#fail(error, true);
    }
  }

  #beginPage() {
    const isMerged = !this.#form.isLive && this.#form.partition.value === '';
    this.#earliest = isMerged ? new Earliest(SHOWN_MAX, BYTES_MAX) : undefined;
  }

  /** Ends a page that is read forward once it is full, and no partition can have earlier records. */
  #fill() {
    if (this.#form.isLive || this.#full || !this.#subscription || !this.#list.isFull) return;
    this.#behindPage = this.#subscription.positions[this.#name];
    if (this.#earliest) {
      const isUndecided = !this.#partitions.length || this.#undecided().length > 0;
      if (isUndecided && this.#earliest.read < COMPARED_MAX) return;
      this.#list.replace(this.#earliest.records);
    }
    this.#paused = this.#full = true;
  }

  /** The partitions whose further records may be earlier than those of the page. */
  #undecided() {
    const end = this.#form.uncommitted.checked ? 'highWatermark' : 'lastStable';
    const unfinished = this.#partitions
      .filter(({ partition, offsets }) => offsets && (this.#behindPage[partition] ?? 0) < offsets[end]);
    return this.#earliest?.undecided(unfinished.map(({ partition }) => partition)) ?? [];
  }

  /** The records that the last page had no room for are read again. */
  #turnPage() {
    this.#list.clear(false);
    this.#note.hidden = true;
    if (!this.#earliest) return;
    this.#subscription.close();
    this.#follow({ offsets: { [this.#name]: { ...this.#behindPage, ...this.#earliest.cuts } }, otherwise: 'earliest' });
  }

  /** @param {string} text */
  #tell(text) {
    say(this.#note, text);
    this.#note.hidden = false;
  }

  /** @param {Newest} past */
  async #lookBack(past) {
    const show = (/** @type {boolean} */ isSearching) => {
      if (this.#past !== past) return;
      this.#searching = isSearching;
      // the newest of all partitions are certain only as far as each was searched
      this.#list.addBefore(past.records(isSearching ? Math.min(this.#wanted, past.depth) : this.#wanted));
      this.#show();
    };
    show(true);
    try {
      await past.find(this.#wanted, () => show(true));
    } catch (error) {
      if (this.#past === past) this.#fail(error);
    }
    show(false);
  }

  /** The button below the list. */
  #goOn() {
    if (this.#full) {
      this.#toggle();
      this.element.firstElementChild.scrollIntoView();
    } else if (this.#past) {
      if (this.#past.records(this.#wanted).length === this.#wanted) this.#wanted = Math.min(2 * this.#wanted, SHOWN_MAX);
      this.#lookBack(this.#past);
    }
  }

  /** @param {any} error @param {boolean} [isOver] */
  #fail(error, isOver) {
    this.#problem.hidden = false;
    say(this.#problem, error.message);
    if (isOver) this.#stop();
    this.#show();
  }

  #toggle() {
    if (!this.#subscription) return;
    this.#paused = !this.#paused;
    if (!this.#paused) {
      if (this.#full) this.#turnPage();
      this.#full = false;
      this.#resume();
    }
    this.#show();
  }

  /** What comes next is shown. */
  #clear() {
    this.#past?.close();
    this.#past = undefined;
    this.#searching = false;
    this.#skipped = 0;
    if (this.#full) this.#toggle();
    else this.#list.clear(this.#form.isLive);
    this.#beginPage();
    this.#show();
  }

  #show() {
    const { length } = this.#list;
    this.#showUnread();
    this.#empty.hidden = length > 0;
    say(this.#empty, this.#whyEmpty());
    const hasMore = this.#past?.hasOlder || this.#past?.records(this.#wanted + 1).length > this.#wanted;
    const searched = hasMore && !this.#searching && this.#wanted < SHOWN_MAX;
    this.#more.hidden = !this.#full && !searched;
    say(this.#more, this.#full ? `Next ${SHOWN_MAX} records` : this.#query ? 'Search older records' : 'Older records');
    say(this.#pause, this.#paused ? 'Resume' : 'Pause');
    mark(this.#pause, 'class', this.#paused && 'on');
    this.#report();
  }

  #showUnread() {
    const chosen = this.#partitions.filter(({ partition }) => ['', String(partition)].includes(this.#form.partition.value));
    const held = this.#form.uncommitted.checked ? null : behindTransactions(chosen);
    this.#transactions.hidden = !held;
    say(this.#held, held ?? '');
    const silent = chosen.filter(({ offsets }) => !offsets).map(({ partition }) => partition);
    const missing = this.#full ? holes(this.#list.records, [...this.#undecided(), ...silent]) : null;
    say(this.#holes, missing ?? '').hidden = !missing;
  }

  #whyEmpty() {
    if (!this.#started) return 'Nothing was read.';
    if (this.#searching) return this.#query ? 'Searching…' : 'Reading…';
    if (this.#query && this.#form.from.value !== 'newest') return 'No match so far. Matches appear here.';
    if (this.#query) return 'No record matches. New ones that match appear here.';
    if (!this.#transactions.hidden) return 'No committed records to show yet.';
    return this.#past?.isComplete ? 'No records yet. New ones appear here.' : 'Waiting for new records.';
  }

  #measure() {
    const now = performance.now();
    this.#rate = ((this.#read - this.#since.read) * 1_000) / (now - this.#since.at);
    this.#since = { at: now, read: this.#read };
    const wasFull = this.#full;
    this.#fill();
    if (this.#full !== wasFull) this.#show();
    this.#report();
  }

  #report() {
    const state = !this.#started ? 'stopped' : this.#full ? 'paused: the page is full' : this.#paused ? 'paused: new records wait on the broker'
      : samples.problem ? 'disconnected: continues when the node is back' : this.#searching ? 'searching' : 'live';
    // only the state is read out by screen readers: the figures change every second
    say(this.#state, state);
    mark(this.#status, 'data-state', state.split(':')[0]);
    const figures = [plural(this.#list.length, 'record')];
    if (this.#started && !this.#paused) figures.push(rate(this.#rate));
    if (this.#searching && this.#past?.progress) figures.push(this.#past.progress);
    if (this.#wanted === SHOWN_MAX && this.#past?.records(SHOWN_MAX).length === SHOWN_MAX) {
      figures.push('older ones are not shown');
    }
    if (this.#skipped > 0) figures.push(`${count(this.#skipped)} skipped`);
    if (this.#query && this.#past && !this.#past.isComplete) figures.push(`searched the newest ${count(this.#past.depth)} of each partition`);
    say(this.#figures, figures.map((part) => ` · ${part}`).join(''));
  }

  /** Back to the list, from wherever in the record the focus was. */
  #hide() {
    this.#inspector.element.hidden = true;
    this.#list.focus();
  }
}
