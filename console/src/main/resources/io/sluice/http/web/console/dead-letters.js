// SPDX-License-Identifier: Apache-2.0
/** The newest dead letters of a queue. An operator can inspect them and send them back. */
import { call, get, queuePath, topicPath } from './api.js';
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

/** @param {TopicRecord} letter @param {string} name */
function header(letter, name) {
  const value = letter.headers.find(([key]) => key === PREFIX + name)?.[1] ?? '';
  return typeof value === 'string' ? value : text(value) ?? '';
}

const keyOf = (/** @type {TopicRecord} */ letter) => `${letter.topic} ${letter.partition} ${letter.offset}`;
const source = (/** @type {TopicRecord} */ letter) => `${header(letter, 'topic')}-${header(letter, 'partition')}, offset ${header(letter, 'offset')}`;

/**
 * After a failure the dialog stays open, and its button sends only the rest.
 * @param {string} group @param {TopicRecord[]} letters @param {(letter: TopicRecord) => void} onSent
 */
function sendBack(group, letters, onSent) {
  const left = [...letters];
  const topics = [...new Set(letters.map((letter) => header(letter, 'topic')))].join(', ');
  const progress = h('p', { class: 'note', role: 'status' });
  dialog(`Send ${plural(letters.length, 'record')} back?`, formOf(async () => {
    while (left.length && progress.isConnected) {
      await call('POST', queuePath(group, '/redrive'), { partition: left[0].partition, offset: left[0].offset });
      onSent(left.shift());
      say(progress, `${letters.length - left.length} of ${letters.length} sent.`);
    }
    announce(`Sent ${plural(letters.length - left.length, 'record')} back to ${topics}.`);
  }, [h('p', null, 'This appends copies to ', h('strong', null, topics), '. Every group that reads there gets them. The dead letters stay in the list.'), progress],
  h('button', { class: 'main' }, 'Send back')));
}

/** The list, and the buttons that choose letters and send them back. @param {string} group @param {(letter: TopicRecord) => void} show */
function letterTable(group, show) {
  /** The newest first. @type {TopicRecord[]} */
  let letters = [];
  const [ticked, sent] = [new Set(), new Set()];
  const unsent = () => letters.filter((letter) => !sent.has(keyOf(letter)));
  const chosen = () => unsent().filter((letter) => ticked.has(keyOf(letter)));
  const tick = (/** @type {TopicRecord[]} */ some, /** @type {boolean} */ on) => {
    some.forEach((letter) => ticked[on ? 'add' : 'delete'](keyOf(letter)));
    update();
  };
  const all = h('input', { type: 'checkbox', onchange: () => tick(letters, all.checked) });
  const send = h('button', { type: 'button', onclick: () => sendBack(group, chosen().reverse(), (letter) => { sent.add(keyOf(letter)); update(); }) });

  function box(/** @type {TopicRecord} */ letter, /** @type {any} */ before) {
    if (sent.has(keyOf(letter))) return 'sent';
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

  return { update, element: h('div', { class: 'parts letters' }, h('div', { class: 'tools' }, h('label', { class: 'check' }, all, 'Choose all shown'), send), table.element) };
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
    if (!name) throw new Error('This queue keeps no dead letters. To keep them, set errors.deadletterqueue.topic.name under Settings.');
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
    table.update(letters);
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
