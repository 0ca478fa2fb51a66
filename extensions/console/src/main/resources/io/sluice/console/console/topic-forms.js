// SPDX-License-Identifier: Apache-2.0
/** Dialogs that create and delete topics, and delete records. */
import { call, topicPath } from './api.js';
import { dependents } from './dependents.js';
import { announce, choice, dialog, field, h, say } from './dom.js';
import { confirmed, formOf, problemLine } from './forms.js';
import { count, plural } from './format.js';
import { written } from './readable.js';
import { samples } from './samples.js';

/** `key=value` lines. */
function parsed(/** @type {string} */ text) {
  /** @type {Record<string, string>} */
  const configs = {};
  for (const line of text.split('\n').map((each) => each.trim()).filter(Boolean)) {
    const at = line.indexOf('=');
    if (at < 1) throw new Error(`"${line}" must be key=value.`);
    configs[line.slice(0, at).trim()] = line.slice(at + 1).trim();
  }
  return configs;
}

export function createTopic() {
  const name = h('input', { type: 'text', required: true, maxlength: '249', spellcheck: 'false', autocomplete: 'off', name: 'name' });
  const partitions = h('input', { type: 'number', min: '1', placeholder: 'default', name: 'partitions' });
  const replicas = h('input', { type: 'number', min: '1', placeholder: 'default', name: 'replicas' });
  const [time, size] = ['retention.ms', 'retention.bytes'].map((setting) => h('input', { type: 'text', autocomplete: 'off', placeholder: 'default', name: setting }));
  const policy = choice('cleanup.policy', { '': 'default', delete: 'delete old records', compact: 'keep the newest value of each key', 'compact,delete': 'both' });
  const configs = h('textarea', { rows: '2', spellcheck: 'false', placeholder: 'max.message.bytes=5 MiB', name: 'configs' });
  dialog('New topic', formOf(async (go) => {
    const typed = [...[time, size, policy].filter(({ value }) => value.trim()).map((control) => [control.name, control.value.trim()]), ...Object.entries(parsed(configs.value))];
    await call('POST', 'v1/topics', {
      name: name.value,
      partitions: partitions.value ? Number(partitions.value) : undefined,
      replicas: replicas.value ? Number(replicas.value) : undefined,
      configs: typed.length ? Object.fromEntries(typed.map(([setting, value]) => [setting, written(setting, value)])) : undefined,
    });
    announce(`${name.value} was created.`);
    await samples.look();
    go(`#/topics/${encodeURIComponent(name.value)}`);
  }, [
    field('Name', name, 'Letters, digits, dots, underscores and hyphens'),
    h('div', { class: 'two' }, field('Partitions', partitions), field('Replicas', replicas)),
    h('div', { class: 'two' }, field('Keep for', time, 'Such as "3 days" or "forever"'), field('Keep in each partition', size, 'Such as "20 GiB"')),
    field('Cleanup', policy),
    field('More settings', configs, 'One key=value per line'),
  ], h('button', { class: 'main' }, 'Create topic')));
}

export function deleteTopic(/** @type {string} */ name) {
  const entry = samples.topic(name).value;
  confirmed(`Delete ${name}?`, name, 'Delete topic', [
    h('p', null, 'This deletes the topic ', h('strong', null, name), entry?.records == null ? ' and all of its records' : ` and its ${plural(entry.records, 'record')}`, ` on all nodes${entry?.tier ? ' and in the object store' : ''}. It can't be undone.`),
    dependents(name),
  ], async (go) => {
    await call('DELETE', topicPath(name));
    announce(`${name} was deleted.`);
    go('#/topics');
    await samples.look();
  });
}

/** Deletes records up to an offset or a time, or all: exactly those that the preview has counted. */
export function purgeTopic(/** @type {string} */ name) {
  /** @type {Record<string, number> | null} */
  let offsets = null;
  let asked = 0;
  const partitions = samples.topic(name).value?.partitions ?? [];
  const partition = h('select', { name: 'partition' }, h('option', { value: '' }, 'all'), partitions.map((/** @type {{ partition: number }} */ each) => h('option', { value: String(each.partition) }, String(each.partition))));
  const upTo = h('select', { name: 'before' }, h('option', { value: 'latest' }, 'all records'), h('option', { value: 'time' }, 'records before a time'), h('option', { value: 'offset' }, 'records before an offset'));
  const time = h('input', { type: 'datetime-local', step: '1', name: 'time' });
  const offset = h('input', { type: 'number', min: '0', name: 'offset' });
  const fields = { time: field('Date and time', time), offset: field('Offset', offset) };
  const preview = h('p', { role: 'status' });
  const problem = problemLine();
  const controls = h('div', { class: 'form', oninput: look }, h('div', { class: 'two' }, field('Partitions', partition), field('Delete', upTo)), Object.values(fields), problem.element, preview);

  function before() {
    if (upTo.value === 'latest') return 'latest';
    if (upTo.value === 'time') return time.value ? { timestamp: new Date(time.value).getTime() } : null;
    if (offset.value === '') return null;
    const chosen = partition.value === '' ? partitions.map((/** @type {{ partition: number }} */ each) => each.partition) : [partition.value];
    return { offsets: Object.fromEntries(chosen.map((/** @type {number} */ each) => [each, Number(offset.value)])) };
  }

  async function look() {
    for (const [value, input] of Object.entries(fields)) input.hidden = upTo.value !== value;
    const place = before();
    const mine = ++asked;
    offsets = null;
    problem.tell(null);
    say(preview, '');
    if (place === null) return;
    const body = { before: place, partitions: partition.value === '' || typeof place === 'object' && 'offsets' in place ? undefined : [Number(partition.value)] };
    try {
      const found = (await call('POST', topicPath(name, '/purge?validate=true'), body)).partitions;
      if (mine !== asked) return;
      offsets = Object.fromEntries(found.map((/** @type {{ partition: number, start: number }} */ each) => [each.partition, each.start]));
      const deleted = found.reduce((/** @type {number} */ sum, /** @type {{ deleted: number }} */ each) => sum + each.deleted, 0);
      say(preview, `${plural(deleted, 'record')} in ${plural(found.length, 'partition')} will be deleted. This can't be undone.`);
    } catch (error) {
      if (mine === asked) problem.tell(error.message);
    }
  }

  look();
  confirmed(`Delete records of ${name}`, name, 'Delete records', [controls, dependents(name)], async () => {
    if (!offsets) throw new Error('Choose first which records to delete.');
    const done = (await call('POST', topicPath(name, '/purge'), { before: { offsets } })).partitions;
    announce(`${count(done.reduce((/** @type {number} */ sum, /** @type {{ deleted: number }} */ each) => sum + each.deleted, 0))} records of ${name} were deleted.`);
    await samples.look();
  });
}
