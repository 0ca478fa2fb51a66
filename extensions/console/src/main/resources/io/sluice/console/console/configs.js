// SPDX-License-Identifier: Apache-2.0
/** A topic's settings; more partitions; its replicas; deleting records or the topic. */
import { call, topicPath } from './api.js';
import { announce, field, h, say } from './dom.js';
import { asked, problemLine } from './forms.js';
import { plural } from './format.js';
import { may } from './rights.js';
import { samples } from './samples.js';
import { settings } from './settings.js';
import { deleteTopic, purgeTopic } from './topic-forms.js';

/** What is asked for most: how long, how much, and what then. */
const IMPORTANT = ['cleanup.policy', 'retention.ms', 'retention.bytes', 'max.message.bytes', 'min.insync.replicas', 'compression.type'];
/** They say how much of that stays on disk. */
const OF_TIERED = ['remote.storage.enable', 'local.retention.ms', 'local.retention.bytes'];

/** @param {import('./settings.js').Setting[]} known */
const important = (known) => (known.some(({ name, value }) => name === 'remote.storage.enable' && value === 'true') ? [...IMPORTANT, ...OF_TIERED] : IMPORTANT);

function replicasForm(/** @type {string} */ name) {
  const problem = problemLine();
  const replicas = h('input', { type: 'number', min: '1', required: true, name: 'replicas' });
  const note = h('p', { class: 'note' });

  async function change(/** @type {Event} */ event) {
    event.preventDefault();
    const wanted = Number(replicas.value);
    try {
      const topic = await call('PATCH', topicPath(name), { replicas: wanted });
      problem.tell(null);
      announce(`${name} ${topic.partitionsMoving ? 'is getting' : 'has'} ${plural(wanted, 'replica')}.`);
      samples.look();
    } catch (error) {
      problem.tell(error.message);
    }
  }

  function changeAll() {
    if (!replicas.reportValidity()) return;
    const wanted = Number(replicas.value);
    const consequence = `Every topic that you may see gets ${plural(wanted, 'replica')}, also if it has more now. `
      + 'Internal topics lose none.';
    asked('Replicas of all topics', 'Change all topics', consequence, async () => {
      const { partitionsChanged } = await call('PATCH', 'v1/topics', { replicas: wanted });
      announce(`Changing the replicas of ${plural(partitionsChanged, 'partition')}.`);
      samples.look();
    });
  }

  const element = h('section', null, h('h2', null, 'Replicas'), note,
    h('form', { class: 'tools', onsubmit: change }, field('Replicas', replicas), h('button', null, 'Set replicas'),
      h('button', { type: 'button', onclick: changeAll }, 'Set for all topics')),
    problem.element);
  return {
    element,
    update(/** @type {any} */ topic) {
      element.hidden = !may('ALTER', samples.session);
      say(note, topic?.partitionsMoving
        ? `The replicas of ${plural(topic.partitionsMoving, 'partition')} are changing.`
        : 'Each replica needs its own node. With three, the topic survives the loss of a node.');
      if (topic && document.activeElement !== replicas && !replicas.value) replicas.value = topic.replicas;
    },
  };
}

export function configs(/** @type {string} */ name) {
  const problem = problemLine();
  const partitions = h('input', { type: 'number', min: '1', name: 'partitions' });
  const replicas = replicasForm(name);

  async function grow(/** @type {Event} */ event) {
    event.preventDefault();
    try {
      await call('PATCH', topicPath(name), { partitions: Number(partitions.value) });
      problem.tell(null);
      announce(`${name} now has ${partitions.value} partitions.`);
      samples.look();
    } catch (error) {
      problem.tell(error.message);
    }
  }

  const growing = h('section', null, h('h2', null, 'Add partitions'), h('p', { class: 'note' }, 'A topic can\'t lose partitions again. New records may go to other partitions than earlier records with the same key.'),
    h('form', { class: 'tools', onsubmit: grow }, field('Partitions', partitions), h('button', null, 'Add partitions')), problem.element);
  const deleting = h('section', null, h('h2', null, 'Delete'), h('p', { class: 'note' }, 'Delete old records and keep the topic, or delete the topic with everything in it.'),
    h('div', { class: 'tools' }, h('button', { type: 'button', class: 'danger', onclick: () => purgeTopic(name) }, 'Delete records…'), h('button', { type: 'button', class: 'danger', onclick: () => deleteTopic(name) }, 'Delete topic…')));

  return {
    element: h('div', null, h('div', { class: 'topic-actions' }, growing, replicas.element, deleting),
      settings('topic', topicPath(name), important)),
    update(/** @type {any} */ topic) {
      replicas.update(topic);
      growing.hidden = !may('ALTER', topic);
      deleting.hidden = !may('DELETE', topic) && !may('DELETE', samples.session);
      if (!topic || document.activeElement === partitions || partitions.value) return;
      partitions.value = topic.partitions.length + 1;
      partitions.min = topic.partitions.length + 1;
    },
    close() {},
  };
}
