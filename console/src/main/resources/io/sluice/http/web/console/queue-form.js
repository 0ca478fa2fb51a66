// SPDX-License-Identifier: Apache-2.0
/** The dialog that creates a queue with its start position and its dead-letter topic. */
import { call, get, listPath, queuePath, topicPath } from './api.js';
import { announce, dialog, field, h } from './dom.js';
import { formOf } from './forms.js';
import { samples } from './samples.js';

const TAKES_DEAD_LETTERS = 'errors.deadletterqueue.group.enable';

/** Creates the topic, or lets one that exists take dead letters. @param {string} name */
async function prepareDeadLetters(name) {
  const [topic] = (await get(listPath('topics', { names: name }))).topics;
  const configs = { [TAKES_DEAD_LETTERS]: 'true' };
  if (!topic) await call('POST', 'v1/topics', { name, configs });
  else if (topic.configs?.[TAKES_DEAD_LETTERS] !== 'true') await call('PATCH', topicPath(name), { configs });
}

export function createQueue() {
  const name = h('input', { type: 'text', required: true, spellcheck: 'false', autocomplete: 'off', name: 'name' });
  const start = h('select', { name: 'start' }, h('option', { value: 'earliest' }, 'the first record'), h('option', { value: 'latest' }, 'the end: only records written after its first worker connects'));
  const letters = h('input', { type: 'text', maxlength: '249', spellcheck: 'false', autocomplete: 'off', placeholder: 'dlq.billing', name: 'letters' });
  /** The queue that this dialog has created, so that the form can be sent again if the topic was refused. */
  let created = '';

  async function create(/** @type {(hash: string) => void} */ go) {
    const group = name.value;
    const topic = letters.value.trim();
    if (group !== created && (await get(listPath('groups', { name: group }))).total) throw new Error(`The group "${group}" exists already.`);
    // the queue comes first, because it checks the name of the topic
    const queue = await call('PATCH', queuePath(group), {
      configs: { 'share.auto.offset.reset': start.value, 'errors.deadletterqueue.topic.name': topic || null, 'errors.deadletterqueue.copy.record.enable': topic ? 'true' : null },
    });
    created = group;
    if (topic) await prepareDeadLetters(topic);
    announce(queue ? `${group} was created.` : `The settings of ${group} were stored. The queue appears when its first worker connects.`);
    await samples.look();
    if (queue) go(`#/queues/${encodeURIComponent(group)}`);
  }

  dialog('New queue', formOf(create, [
    field('Name', name, 'Workers name this group and the topics that they read'),
    field('Start at', start),
    field('Dead-letter topic', letters, 'Keeps rejected and failed records, and is created if it is missing. Without one they are dropped.'),
  ], h('button', { class: 'main' }, 'Create queue')));
}
