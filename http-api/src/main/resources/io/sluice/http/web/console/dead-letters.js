// SPDX-License-Identifier: Apache-2.0
/** The newest dead letters of a queue. An operator can inspect one and send it back. */
import { call, get, queuePath, topicPath } from './api.js';
import { text } from './bytes.js';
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
const PREFIX = '__dlq.errors.';

/** @param {TopicRecord} letter @param {string} name */
function header(letter, name) {
  const value = letter.headers.find(([key]) => key === PREFIX + name)?.[1] ?? '';
  return typeof value === 'string' ? value : text(value) ?? '';
}

const keyOf = (/** @type {TopicRecord} */ letter) => `${letter.topic} ${letter.partition} ${letter.offset}`;
const source = (/** @type {TopicRecord} */ letter) => `${header(letter, 'topic')}-${header(letter, 'partition')}, offset ${header(letter, 'offset')}`;

/** @param {string} group @param {TopicRecord} letter @param {() => void} onSent */
function sendBack(group, letter, onSent) {
  dialog('Send the record back?', formOf(async () => {
    const copy = await call('POST', queuePath(group, '/redrive'), { partition: letter.partition, offset: letter.offset });
    announce(`The record is back in ${copy.topic}-${copy.partition}, at offset ${copy.offset}.`);
    onSent();
  }, [h('p', null, 'This appends a copy of the record to ', h('strong', null, header(letter, 'topic')), '. Every group that reads the topic gets the copy. The dead letter stays in the list.')],
  h('button', { class: 'main' }, 'Send back')));
}

/** @param {string} group @param {(letter: TopicRecord) => void} show */
function letterTable(group, show) {
  const sendButton = (/** @type {TopicRecord} */ letter) => {
    const button = h('button', { type: 'button', onclick: () => sendBack(group, letter, () => (say(button, 'Sent back').disabled = true)) }, 'Send back…');
    return h('div', { class: 'buttons' }, button);
  };
  return new Table([
    { title: 'Record', cell: (letter, before) => before ?? h('button', { type: 'button', class: 'link', onclick: () => show(letter) }, source(letter)) },
    { title: 'Time', kind: 'wide', cell: (letter) => moment(letter.timestamp) },
    { title: 'Deliveries', kind: 'number wide', cell: (letter) => header(letter, 'delivery.count') },
    { title: 'Reason', kind: 'wide', cell: (letter) => header(letter, 'message') },
    { title: 'Action', cell: (letter, before) => before ?? sendButton(letter) },
  ], { key: keyOf, caption: 'Dead letters', empty: 'No dead letters.' });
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
