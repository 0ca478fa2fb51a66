// SPDX-License-Identifier: Apache-2.0
/** The backups of the cluster, the newest first. */
import { call } from './api.js';
import { TABS } from './cluster.js';
import { announce, h, say, Table, tabsOf } from './dom.js';
import { bytes, count, moment } from './format.js';
import { asked, failureLine } from './forms.js';
import { may } from './rights.js';
import { samples } from './samples.js';

const PATH = 'v1/backups';

/** @param {string} title @param {string} consequence @param {string} path */
const start = (title, consequence, path) => asked(`${title}?`, title, consequence, async () => {
  await call('POST', path, {});
  announce('The job has started.');
  await samples.look();
});

export function backups() {
  const failure = failureLine();
  const running = h('p', { class: 'info', role: 'status', hidden: true });
  const trouble = h('p', { class: 'problem', role: 'alert', hidden: true });
  const table = new Table([
    { title: 'Backup', cell: (backup) => backup.name },
    { title: 'Time', cell: (backup) => moment(backup.time) },
    { title: 'State', cell: (backup) => (backup.damaged ? 'damaged' : 'complete') },
    { title: 'Topics', kind: 'number wide', cell: (backup) => count(backup.topics) },
    { title: 'Size', kind: 'number', cell: (backup) => bytes(backup.bytes) },
    { title: 'Started', kind: 'wide', cell: (backup) => (backup.scheduled ? 'by the schedule' : 'on request') },
  ], {
    key: (backup) => backup.name,
    caption: 'Backups',
    empty: 'There is no backup. Set sluice.tier.store, and sluice.backup.interval.ms for a schedule.',
  });
  const buttons = h('div', { class: 'buttons' },
    h('button', { type: 'button', onclick: () => start('Back up now', 'Writes pause for a moment.', PATH) },
      'Back up now…'),
    h('button', { type: 'button', onclick: () => start('Verify', 'This reads the newest backup.', `${PATH}/verify`) },
      'Verify the newest…'));
  const refusal = h('p', { class: 'info', hidden: true }, 'You need the right DESCRIBE on the cluster to see this.');
  const inside = h('div', { class: 'parts', hidden: true }, buttons, trouble, running, failure.element, table.element);

  function update() {
    if (!samples.cluster) return;
    refusal.hidden = may('DESCRIBE', samples.session);
    inside.hidden = !refusal.hidden;
    if (inside.hidden) return;
    buttons.hidden = !may('ALTER', samples.session);
    /** @type {{ kind: string, text: string }[]} */
    const notices = samples.totals().value?.notices ?? [];
    const own = notices.filter(({ kind }) => kind === 'BACKUP').map(({ text }) => text).join('; ');
    say(trouble, `Attention: ${own}.`).hidden = !own;
    const { value, error } = samples.read(PATH);
    failure.tell(error);
    if (!value) return;
    const job = value.running;
    say(running, job ? `Running: ${job.kind}, ${job.partitionsDone} of ${job.partitions} partitions.` : '');
    running.hidden = !job;
    table.update([...value.backups].reverse());
  }

  return {
    title: 'Backups',
    section: 'cluster',
    element: h('div', null, h('h1', null, 'Cluster'), tabsOf('Cluster', TABS, '#/backups'), refusal, inside),
    update,
    close() {},
  };
}
