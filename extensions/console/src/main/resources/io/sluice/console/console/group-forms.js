// SPDX-License-Identifier: Apache-2.0
/** Dialogs that reset a group's offsets and delete a group. */
import { call, get, groupPath, topicPath } from './api.js';
import { announce, dialog, field, h, say, Table } from './dom.js';
import { confirmed, formOf, problemLine } from './forms.js';
import { count, plural } from './format.js';
import { between, lagOf } from './lag.js';
import { samples } from './samples.js';

/** @typedef {{ topic: string, partition: number, offset: number, before: number | null }} Move */

const PLACES = [
  ['earliest', 'the first record'], ['latest', 'the end: only new records'], ['time', 'a date and time'], ['offset', 'an offset'], ['shift', 'some records back or forward'],
];

export function deleteGroup(/** @type {string} */ name) {
  const entry = samples.group(name).value ?? {};
  const [lost, setting, unread] = entry.type === 'share'
    ? [' and all that it knows of its jobs. If its workers start again, they begin where the queue\'s setting ',
      'share.auto.offset.reset', 'waiting job']
    : [' and its committed offsets. If its consumers start again, they begin where their setting ',
      'auto.offset.reset', 'unread record'];
  const { records } = lagOf(entry);
  confirmed(`Delete ${name}?`, name, 'Delete group', [
    h('p', null, 'This deletes the group ', h('strong', null, name), lost, h('code', null, setting), ' says.'),
    records > 0 && h('p', { class: 'info' }, `It has ${plural(records, unread)}.`),
  ], async (go) => {
    await call('DELETE', groupPath(name));
    announce(`${name} was deleted.`);
    go('#/groups');
    await samples.look();
  });
}

/**
 * Shows what a reset would change, and then does exactly that.
 * @param {string} name of the group
 * @param {string[]} topics that it has offsets in
 */
export function resetOffsets(name, topics) {
  /** @type {Move[] | null} */
  let moves = null;
  let asked = 0;
  const topic = h('select', { name: 'topic' }, topics.map((each) => h('option', { value: each }, each)));
  const partition = h('select', { name: 'partition' });
  const to = h('select', { name: 'to' }, PLACES.map(([value, text]) => h('option', { value }, text)));
  const time = h('input', { type: 'datetime-local', step: '1', name: 'time' });
  const offset = h('input', { type: 'number', min: '0', name: 'offset' });
  const shift = h('input', { type: 'number', name: 'shift' });
  const fields = { time: field('Date and time', time), offset: field('Offset', offset), shift: field('Records', shift, '-100 reads 100 records of each partition again, 100 skips them') };
  const summary = h('p', { role: 'status' });
  const problem = problemLine();
  const preview = new Table([
    { title: 'Partition', cell: (/** @type {Move} */ move) => String(move.partition) },
    { title: 'Offset now', kind: 'number', cell: (/** @type {Move} */ move) => count(move.before) },
    { title: 'New offset', kind: 'number', cell: (/** @type {Move} */ move) => count(move.offset) },
    { title: 'Change', kind: 'number', cell: change },
  ], { key: (/** @type {Move} */ move) => move.partition, caption: 'Preview' });
  /** The topic whose partitions can be chosen. */
  let offered = '';

  /** @param {string} chosen @param {{ partition: number }[]} all */
  function offer(chosen, all) {
    offered = chosen;
    partition.replaceChildren(h('option', { value: '' }, 'all'), ...all.map((each) => h('option', { value: String(each.partition) }, String(each.partition))));
  }

  /** Null where something is missing. */
  function place() {
    const chosen = partition.value === '' ? undefined : [Number(partition.value)];
    const given = { time, offset, shift }[/** @type {'time' | 'offset' | 'shift'} */ (to.value)];
    if (!given) return { to: to.value, partitions: chosen };
    if (given.value === '') return null;
    if (given === time) return { to: { timestamp: new Date(time.value).getTime() }, partitions: chosen };
    if (given === shift) return { to: { shift: Number(shift.value) }, partitions: chosen };
    const all = [...partition.options].map((option) => option.value).filter((value) => value !== '' && (!chosen || Number(value) === chosen[0]));
    return { to: { offsets: Object.fromEntries(all.map((value) => [value, Number(offset.value)])) } };
  }

  async function look() {
    for (const [value, input] of Object.entries(fields)) input.hidden = to.value !== value;
    const mine = ++asked;
    moves = null;
    problem.tell(null);
    show([]);
    try {
      if (offered !== topic.value) {
        const { partitions } = await get(topicPath(topic.value));
        if (mine !== asked) return;
        offer(topic.value, partitions);
      }
      const wanted = place();
      if (!wanted) return;
      const { offsets } = await call('POST', groupPath(name, '/offsets?validate=true'), { topic: topic.value, ...wanted });
      if (mine !== asked) return;
      moves = offsets;
      show(offsets);
    } catch (error) {
      if (mine === asked) problem.tell(error.message);
    }
  }

  function show(/** @type {Move[]} */ found) {
    preview.element.hidden = !found.length;
    preview.update(found);
    const changed = found.filter((move) => move.offset !== move.before).length;
    say(summary, found.length ? `${count(changed)} of ${plural(found.length, 'offset')} will change.` : '');
  }

  look();
  dialog(`Reset offsets of ${name}`, formOf(async () => {
    const path = groupPath(name, '/offsets');
    if (!moves) throw new Error('Choose first where the group continues.');
    await call('POST', path, { topic: topic.value, to: { offsets: Object.fromEntries(moves.map((move) => [move.partition, move.offset])) } });
    announce(`The offsets of ${name} were reset.`);
    await samples.look();
  }, [
    h('div', { class: 'form', oninput: look }, h('div', { class: 'two' }, field('Topic', topic), field('Partitions', partition)), field('Continue at', to), Object.values(fields)),
    problem.element, h('div', { class: 'preview' }, preview.element), summary,
  ], h('button', { class: 'main' }, 'Reset offsets')));
}

function change(/** @type {Move} */ { before, offset }) {
  if (before === null) return 'new';
  if (offset === before) return 'none';
  return offset < before ? `${count(between(offset, before))} read again` : `${count(between(before, offset))} skipped`;
}
