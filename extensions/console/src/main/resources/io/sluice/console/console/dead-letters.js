// SPDX-License-Identifier: Apache-2.0
/** The newest dead letters of a queue. An operator can inspect them and send them back. */
import { call, get, listPath, queuePath, topicPath } from './api.js';
import { preview, text } from './bytes.js';
import { encodingToRead } from './decoded.js';
import { announce, dialog, h, say, Table } from './dom.js';
import { moment, plural } from './format.js';
import { formOf } from './forms.js';
import { Newest } from './newest.js';
import { inspector } from './record.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

const SHOWN = 50;
const EXCERPT = 120;
const PREFIX = '__dlq.errors.';
const OUTCOMES = ['sent', 'duplicate', 'deleted'];

/** @typedef {{ partition: number, offset: number, last: number }} Span */

/** @param {TopicRecord} letter @param {string} name */
function header(letter, name) {
  const value = letter.headers.find(([key]) => key === PREFIX + name)?.[1] ?? '';
  return typeof value === 'string' ? value : text(value) ?? '';
}

const keyOf = (/** @type {TopicRecord} */ letter) => `${letter.topic} ${letter.partition} ${letter.offset}`;
const source = (/** @type {TopicRecord} */ letter) => `${header(letter, 'topic')}-${header(letter, 'partition')}, offset ${header(letter, 'offset')}`;

/**
 * Asks the node about a range of dead letters, or sends it back, in as many requests as it needs.
 * @param {string} group @param {Span} span @param {boolean} validateOnly
 * @param {(offset: number, outcome: string) => void} onOutcome
 */
async function redrive(group, span, validateOnly, onOutcome) {
  while (span.offset <= span.last) {
    const answer = await call('POST', queuePath(group, '/redrive'), { ...span, validateOnly });
    for (const outcome of OUTCOMES) answer[outcome].forEach((/** @type {number} */ at) => onOutcome(at, outcome));
    span.offset = answer.next;
  }
}

/**
 * After a failure the dialog stays open, and its button sends only the rest.
 * @param {string} group @param {string} what @param {Span[]} spans @param {() => void} onSent
 */
function sendBack(group, what, spans, onSent) {
  /** @type {Record<string, number>} */
  const counts = { sent: 0, duplicate: 0, deleted: 0 };
  const progress = h('p', { class: 'note', role: 'status' });
  const explanation = h('p', null, 'The queue ', h('strong', null, group),
    ' delivers the records again. No other reader gets them, and none is sent back twice.');
  dialog(`Send ${what} back?`, formOf(async () => {
    for (const span of spans) {
      if (!progress.isConnected) break;
      await redrive(group, span, false, (_, outcome) => counts[outcome]++).finally(onSent);
      say(progress, `${counts.sent} sent.`);
    }
    const gone = counts.deleted ? ` ${counts.deleted} no longer exist in their topics.` : '';
    const before = counts.duplicate ? ` ${counts.duplicate} had been sent before.` : '';
    announce(`Sent ${plural(counts.sent, 'record')} back to ${group}.${before}${gone}`);
  }, [explanation, progress], h('button', { class: 'main' }, 'Send back')));
}

/** The list, and the buttons that choose letters and send them back. @param {string} group @param {(letter: TopicRecord) => void} show */
function letterTable(group, show) {
  /** The newest first. @type {TopicRecord[]} */
  let letters = [];
  /** All of the topic. @type {Span[]} */
  let whole = [];
  const ticked = new Set();
  /** Why a letter can't be sent back. @type {Map<string, string>} */
  const sent = new Map();
  const unsent = () => letters.filter((letter) => !sent.has(keyOf(letter)));
  const chosen = () => unsent().filter((letter) => ticked.has(keyOf(letter)));
  const tick = (/** @type {TopicRecord[]} */ some, /** @type {boolean} */ on) => {
    some.forEach((letter) => ticked[on ? 'add' : 'delete'](keyOf(letter)));
    update();
  };
  const all = h('input', { type: 'checkbox', onchange: () => tick(letters, all.checked) });
  const spanOf = (/** @type {TopicRecord} */ { partition, offset }) => ({ partition, offset, last: offset });
  const send = h('button', {
    type: 'button', onclick: () => sendBack(group, plural(chosen().length, 'record'), chosen().reverse().map(spanOf), look),
  });
  const sendAll = h('button', {
    type: 'button', onclick: () => sendBack(group, 'all dead letters', whole.map((span) => ({ ...span })), look),
  }, 'Send all back…');
  /** The node knows what was sent back. One who may not send sees the list without that. */
  async function look() {
    for (const { partition } of whole) {
      const here = letters.filter((letter) => letter.partition === partition);
      const offsets = here.map((letter) => letter.offset);
      const span = { partition, offset: Math.min(...offsets), last: Math.max(...offsets) };
      await redrive(group, span, true, (offset, outcome) => {
        const key = `${here[0].topic} ${partition} ${offset}`;
        if (outcome !== 'sent') sent.set(key, outcome === 'duplicate' ? 'sent' : 'deleted');
      }).catch(() => {});
    }
    update();
  }

  function box(/** @type {TopicRecord} */ letter, /** @type {any} */ before) {
    if (sent.has(keyOf(letter))) return sent.get(keyOf(letter));
    const input = before ?? h('input', { type: 'checkbox', 'aria-label': `Choose ${source(letter)}`, onchange: () => tick([letter], input.checked) });
    input.checked = ticked.has(keyOf(letter));
    return input;
  }

  const table = new Table([
    { title: 'Send', cell: box },
    { title: 'Record', cell: (letter, before) => before ?? h('button', { type: 'button', class: 'link', onclick: () => show(letter) }, source(letter)) },
    { title: 'Key', kind: 'wide mono excerpt', cell: (letter) => preview(letter.key, EXCERPT) ?? '–' },
    { title: 'Value', kind: 'mono excerpt', cell: (letter) => preview(letter.value, EXCERPT) ?? '–' },
    { title: 'Time', kind: 'wide', cell: (letter) => moment(letter.timestamp) },
    { title: 'Deliveries', kind: 'number wide', cell: (letter) => header(letter, 'delivery.count') },
    { title: 'Reason', kind: 'wide', cell: (letter) => header(letter, 'message') },
  ], { key: keyOf, caption: 'Dead letters', empty: 'No dead letters.' });

  function update(found = letters) {
    letters = found;
    table.update(letters);
    const { length } = chosen();
    all.checked = length > 0 && length === unsent().length;
    say(send, length ? `Send ${length} back…` : 'Send back…').disabled = !length;
  }

  /** @param {TopicRecord[]} found @param {Span[]} spans @param {boolean} maySend */
  function replace(found, spans, maySend) {
    whole = spans;
    sendAll.disabled = !found.length || !maySend;
    update(found);
    if (maySend) look();
  }
  return { replace, element: h('div', { class: 'parts letters' }, h('div', { class: 'tools' }, h('label', { class: 'check' }, all, 'Choose all shown'), send, sendAll), table.element) };
}

export function deadLetters(/** @type {string} */ group) {
  const details = inspector({ resend: false });
  const table = letterTable(group, details.show);
  const list = h('div', { class: 'beside', hidden: true }, table.element, details.element);
  const note = h('p', { class: 'note' });
  /** @type {Newest | undefined} */
  let search;
  let searched = '';
  let busy = false;

  /** Searches again only if the topic has changed. Several groups may share it. */
  async function refresh(/** @type {string | undefined} */ name) {
    if (!name) throw new Error('You need the right READ on the topics of this queue.');
    if (!(await get(listPath('topics', { names: name }))).topics.length) throw new Error('No dead letters.');
    const topic = await get(topicPath(name, '?offsets=all'));
    if (!may('READ', topic)) throw new Error(`You need the right READ on the topic "${name}".`);
    const known = topic.partitions.filter((/** @type {{ offsets?: object }} */ partition) => partition.offsets);
    const state = JSON.stringify([topic.id, known, samples.cluster?.hasSchemas]);
    if (state === searched) return;
    search = new Newest(name, Object.fromEntries(known.map(({ partition, offsets }) => [partition, offsets.lastStable])), await encodingToRead(), `headers[${JSON.stringify(`${PREFIX}group`)}] == ${JSON.stringify(group)}`);
    await search.find(SHOWN + 1, () => {});
    searched = state;
    const letters = search.records(SHOWN).reverse();
    const all = search.isComplete && known.length === topic.partitions.length && search.records(SHOWN + 1).length <= SHOWN;
    table.replace(letters, known.map((/** @type {any} */ { partition, offsets }) => (
      { partition, offset: 0, last: offsets.lastStable - 1 })), may('READ', samples.group(group).value));
    list.hidden = false;
    note.replaceChildren(`${all ? '' : 'The newest '}${plural(letters.length, 'dead letter')} in `, h('a', { href: `#/topics/${encodeURIComponent(name)}/records` }, name));
  }

  return {
    element: h('section', null, h('h2', null, 'Dead letters'), note, list),
    /** @param {string} [topic] the dead-letter topic */
    async update(topic) {
      if (busy) return;
      busy = true;
      try {
        await refresh(topic);
      } catch (error) {
        searched = '';
        list.hidden = true;
        say(note, error.message);
      }
      busy = false;
    },
    close: () => search?.close(),
  };
}
