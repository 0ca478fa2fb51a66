// SPDX-License-Identifier: Apache-2.0
/** The dialog that creates a queue with its start position and its dead-letter topic. */
import { call, get, listPath, queuePath } from './api.js';
import { announce, dialog, field, h } from './dom.js';
import { formOf } from './forms.js';
import { samples } from './samples.js';

export function createQueue() {
  const name = h('input', { type: 'text', required: true, spellcheck: 'false', autocomplete: 'off', name: 'name' });
  const start = h('select', { name: 'start' }, h('option', { value: 'earliest' }, 'the first record'), h('option', { value: 'creation' }, 'the end: only records written from now on'));
  const letters = h('input', { type: 'text', maxlength: '249', spellcheck: 'false', autocomplete: 'off', placeholder: 'dlq.billing', name: 'letters' });

  async function create(/** @type {(hash: string) => void} */ go) {
    const group = name.value;
    const topic = letters.value.trim();
    if ((await get(listPath('groups', { name: group }))).total) throw new Error(`The group "${group}" exists already.`);
    const queue = await call('PATCH', queuePath(group), {
      configs: { 'share.auto.offset.reset': start.value, 'errors.deadletterqueue.topic.name': topic || null },
    });
    announce(queue ? `${group} was created.` : `The settings of ${group} were stored. The queue appears when its first worker connects.`);
    await samples.look();
    if (queue) go(`#/queues/${encodeURIComponent(group)}`);
  }

  dialog('New queue', formOf(create, [
    field('Name', name, 'Workers name this group and the topics that they read'),
    field('Start at', start),
    field('Dead-letter topic', letters, 'Keeps rejected and failed records. If it is empty, the queue gets a topic of its own.'),
  ], h('button', { class: 'main' }, 'Create queue')));
}
