// SPDX-License-Identifier: Apache-2.0
/** What is wrong in a cluster, and what to do about it. It asks nobody. */
import { bytes, count, plural, seconds } from './format.js';
import { LATE_SECONDS, pageOf } from './lag.js';

/** @typedef {{ level: 'bad' | 'warn', title: string, advice: string, links: { text: string, href: string }[] }} Finding */

export const NAMED_MAX = 5;
/** Clients commit within a minute, unless they are told otherwise. */
export const LONG_OPEN_MS = 5 * 60_000;
const REPAIR_SHOWN_MS = 24 * 3_600_000;
const DISK = { low: 0.1, critical: 0.03, hours: 24, trendMs: 10 * 60_000 };

const be = (/** @type {number} */ n, one = 'is', many = 'are') => (n === 1 ? one : many);
const link = (/** @type {string} */ text, /** @type {string} */ href) => ({ text, href });

/** @param {'bad' | 'warn'} level @param {string} title @param {string} advice @param {Finding['links']} [links] @returns {Finding} */
const finding = (level, title, advice, links = []) => ({ level, title, advice, links });

/** The first few, and the number of the others. @param {Finding['links']} links @param {string} [all] their page */
const some = (links, all = '', total = links.length) => [...links.slice(0, NAMED_MAX), ...(total > NAMED_MAX ? [link(`and ${count(total - NAMED_MAX)} more`, all)] : [])];

/** Each member is the answer of a route, and is missing if the user may not see it. The worst come first. @param {Record<string, any>} facts @returns {Finding[]} */
export function findings(facts) {
  const all = [nodes, partitions, losses, notices, holdups, damage, stores, disks, connectors, copies, queries,
    transactions, groups].flatMap((check) => check(facts)).filter(Boolean);
  return [...all.filter(({ level }) => level === 'bad'), ...all.filter(({ level }) => level !== 'bad')];
}

/** @param {Record<string, any>} facts */
function nodes({ cluster, nodes: all, late }) {
  const offline = all.filter((/** @type {any} */ node) => !node.live).map((/** @type {any} */ node) => node.node);
  const silent = late?.missing.filter((/** @type {number} */ id) => !offline.includes(id)) ?? [];
  return [
    cluster.controller == null && finding('bad', 'The cluster has no controller', 'Topics, users and settings can\'t be changed. Start a majority of the voters.'),
    offline.length > 0 && finding('bad', `${be(offline.length, 'Node', 'Nodes')} ${offline.join(', ')} ${be(offline.length)} offline`, 'Start it again; its log says why it stopped. If it is gone for good, move its replicas to other nodes and unregister it.'),
    silent.length > 0 && finding('warn', `Node ${silent.join(', ')} has not reported its figures`, 'It may be starting, be overloaded, or serve no HTTP. Its groups and transactions were not checked.'),
  ];
}

/** @param {Record<string, any>} facts */
function partitions({ totals }) {
  if (!totals) return [];
  const { leaderless, leaderlessTopics, underReplicated, troubled } = totals;
  const topics = (/** @type {number} */ from, to = troubled.length) => some(troubled.slice(from, to)
    .map((/** @type {string} */ name) => link(name, `#/topics/${encodeURIComponent(name)}/partitions`)));
  return [
    leaderless > 0 && finding('bad', `${plural(leaderless, 'partition')} ${be(leaderless, 'has', 'have')} no leader`, 'Clients can neither write nor read there. Start the nodes that store the replicas; the table below shows which.', topics(0, leaderlessTopics)),
    underReplicated > 0 && finding('warn', `${plural(underReplicated, 'partition')} ${be(underReplicated)} under-replicated`, 'A replica is offline or still copying. If this lasts, check the log, the disk and the network of its node.', topics(leaderlessTopics)),
  ];
}

/** @param {Record<string, any>} facts */
function losses({ totals }) {
  if (!totals?.possibleLoss) return [];
  const links = totals.possibleLossPartitions.map((/** @type {any} */ { topic, partition }) =>
    link(`${topic}-${partition}`, `#/topics/${encodeURIComponent(topic)}/partitions`));
  return [finding('bad', `${plural(totals.possibleLoss, 'partition')} may have lost records`,
    'Check what they should contain, then run sluice cluster accept-loss.', some(links, '', totals.possibleLoss))];
}

/** @param {Record<string, any>} facts */
function notices({ totals }) {
  return (totals?.notices ?? []).map((/** @type {any} */ { kind, severe, topic, text, advice }) =>
    finding(severe ? 'bad' : 'warn', text[0].toUpperCase() + text.slice(1), advice,
      [topic && link(topic, `#/topics/${encodeURIComponent(topic)}`), kind === 'BACKUP' && link('backups', '#/backups')]
        .filter(Boolean)));
}

/** @param {Record<string, any>} facts */
function holdups({ totals }) {
  const all = totals?.holdups ?? [];
  const more = all.length > NAMED_MAX && finding('warn',
    `Retention waits for ${plural(all.length - NAMED_MAX, 'more reader')}`, 'They hold fewer records back.');
  return all.slice(0, NAMED_MAX).map((/** @type {any} */ { reader, topic, records }) =>
    finding('warn', `Retention waits for ${reader}, which needs ${plural(records, 'expired record')}`,
      'The topic grows meanwhile. Let the reader catch up, remove it, or set retention.ms of the topic.',
      [link(topic, `#/topics/${encodeURIComponent(topic)}`)])).concat(more);
}

/** @param {Record<string, any>} facts */
function damage({ scrub, nodes: all, late }) {
  /** @type {{ node: number, check: any, damage: any[], resolved: any[], unchecked: any[] }[]} */
  const reports = scrub?.nodes ?? [];
  const ranges = reports.flatMap((each) => each.damage.map((range) => ({ ...range, node: each.node })));
  const ofState = (/** @type {'bad' | 'warn'} */ level, state = '', one = '', many = '', advice = '') => {
    const found = ranges.filter((range) => range.state === state);
    const links = found.filter(({ topic }) => topic).map((range) => link(
      `${range.topic}-${range.partition} on node ${range.node}, offsets ${range.firstOffset}-${range.lastOffset}`,
      `#/topics/${encodeURIComponent(range.topic)}/partitions`));
    return found.length > 0
      && finding(level, `${plural(found.length, 'damaged range')} ${be(found.length, one, many)}`, advice, some(links));
  };
  // An offline or silent node has a finding already.
  const unknown = all.filter((/** @type {any} */ { node, live }) =>
    live && scrub?.missing.includes(node) && !late?.missing.includes(node));
  return [
    ofState('bad', 'no-good-copy', 'has no good copy', 'have no good copy',
      'Readers stop there. Restore a backup, or go on without these records: sluice cluster status shows how.'),
    ofState('bad', 'waiting', 'waits for a good copy', 'wait for a good copy',
      'Another replica or the object store does not answer; sluice cluster status says which.'),
    ofState('warn', 'repairing', 'is being repaired', 'are being repaired', 'Check the disk of the node.'),
    ...reports.map(({ node, resolved }) => {
      const recent = resolved.filter(({ state, time }) => state === 'repaired' && scrub.time - time < REPAIR_SHOWN_MS);
      return recent.length > 0 && finding('warn', `Node ${node} has repaired ${plural(recent.length, 'damaged range')}`,
        'Check its disk; sluice cluster scrub --status lists the repairs.');
    }),
    ...reports.map(({ node, check }) => check.overdue && finding('warn',
      `Node ${node} has not checked all its logs for ${seconds(check.ageSeconds)}`,
      'Run sluice cluster scrub. If the node has much data, raise sluice.scrub.bytes.per.second.')),
    ...reports.map(({ node, unchecked }) => unchecked.length > 0 && finding('warn',
      `Node ${node} could not check ${plural(unchecked.length, 'replica')}`, 'Run sluice cluster scrub --status.')),
    ...unknown.map((/** @type {any} */ { node }) => finding('warn', `The logs of node ${node} could not be checked`,
      'It may be starting, or serve no HTTP.')),
  ];
}

/** A sentence about the damaged ranges of one topic; empty if it has none. @param {any} scrub @param {string} topic */
export function damageOf(scrub, topic) {
  /** @type {string[]} */
  const ranges = (scrub?.nodes ?? []).flatMap((/** @type {any} */ { node, damage: all }) => all
    .filter((/** @type {any} */ range) => range.topic === topic)
    .map((/** @type {any} */ range) =>
      `partition ${range.partition} on node ${node}, offsets ${range.firstOffset}-${range.lastOffset}`));
  const more = ranges.length > NAMED_MAX ? `, and ${ranges.length - NAMED_MAX} more` : '';
  return ranges.length ? `Damaged: ${ranges.slice(0, NAMED_MAX).join('; ')}${more}.` : '';
}

/**
 * What would not survive the loss of a node. These notes are no findings, because such a cluster can be healthy.
 * @param {{ voters?: number[], singleReplicaTopics?: number, topicsNeedingAllReplicas?: number }} cluster
 * @param {{ node: number, live: boolean }[]} all
 * @returns {string[]}
 */
export function redundancy({ voters, singleReplicaTopics: single, topicsNeedingAllReplicas: strict }, all) {
  if (!voters || !all.length) return [];
  if (all.length === 1) return ['One node has no redundancy. Add two with --seeds, then run sluice cluster voters.'];
  const live = all.filter((node) => node.live).map(({ node }) => node);
  const voting = voters.filter((node) => live.includes(node));
  const proposed = [...new Set([...voting, ...live])].slice(0, 3);
  const grow = proposed.length < 3 ? 'Run three nodes, and name them in sluice cluster voters.'
    : `Run sluice cluster voters ${proposed.join(',')}.`;
  const cure = voting.length < voters.length ? 'Start the others, or replace them with sluice cluster voters.' : grow;
  // With more nodes, --all could lower a topic that has more than three replicas.
  const raise = all.length > 3 ? 'Run sluice cluster status for the command that adds replicas.'
    : `Run sluice topics configure --all --replicas ${all.length}.`;
  return [
    voting.length - 1 <= voters.length / 2 && `The cluster stops if voter ${voting.join(' or ')} is lost. ${cure}`,
    single > 0 && `${plural(single, 'topic')} ${be(single, 'has', 'have')} one replica, and would not survive the loss `
      + `of a node. ${raise}`,
    strict > 0 && `Writes to ${plural(strict, 'topic')} stop if a node is lost: min.insync.replicas needs every `
      + 'replica. Add a replica, or lower that setting. Run sluice cluster status for the names.',
  ].filter(Boolean);
}

/** The age of the oldest of the nodes' last complete checks, as the end of a sentence. @param {any} [scrub] */
export function lastCheck(scrub) {
  /** @type {any[]} */
  const checks = scrub?.nodes.map((/** @type {any} */ { check }) => check) ?? [];
  if (!checks.length || scrub.missing.length || checks.some(({ completed }) => completed == null)) return '';
  const age = Math.max(...checks.map(({ ageSeconds }) => ageSeconds));
  return `; the last check of all logs ended ${seconds(age)} ago`;
}

/** @param {Record<string, any>} facts */
function stores({ details }) {
  const failing = (details ?? []).filter((/** @type {any} */ node) => node.disk?.storeFailing).map((/** @type {any} */ { node }) => node);
  return [failing.length > 0 && finding('bad', `${be(failing.length, 'Node', 'Nodes')} ${failing.join(', ')} can't use the object store`, 'Uploads and readers of old records wait, and the disk fills. The log of the node names the cause.')];
}

/** @param {Record<string, any>} facts */
function disks({ details, history, totals }) {
  const advice = totals?.tier
    ? `Uploaded records leave the disk by themselves, and ${bytes(totals.tier.pendingBytes)} wait for their upload. If that is much, the node's log says why. Otherwise tier more topics, shorten the retention of the others, or add space. A full disk refuses new records.`
    : 'Shorten the retention of large topics, delete records, or add space. A full disk refuses new records.';
  const largest = [link('largest topics', '#/topics?sort=bytes&order=desc')];
  return (details ?? []).filter((/** @type {any} */ node) => node.disk?.total).map((/** @type {any} */ { node, diskFull, disk: { free, total, uploaded = 0 } }) => {
    if (diskFull) return finding('bad', `The disk of node ${node} is full, and its replicas have stopped copying`, advice, largest);
    const left = secondsLeft(history?.times ?? [], history?.diskFree[node] ?? [], uploaded);
    if (free >= total * DISK.low && left > DISK.hours * 3_600) return null;
    const when = left <= DISK.hours * 3_600 ? `will be full in about ${seconds(left)}` : 'is nearly full';
    return finding(free < total * DISK.critical || left < 3_600 ? 'bad' : 'warn', `The disk of node ${node} ${when}: ${bytes(free)} of ${bytes(total)} are free`, advice, largest);
  });
}

/**
 * At the slower rate of the history's two halves, so that one large file is no trend.
 * @param {number[]} times
 * @param {(number | null)[]} free
 * @param {number} uploaded what the node can delete when it needs space. If that explains most of the loss, it is no trend either
 */
function secondsLeft(times, free, uploaded) {
  const known = times.map((at, i) => ({ at, value: free[i] })).filter(({ value }) => value != null);
  const [first, middle, last] = [known[0], known[known.length >> 1], known.at(-1)];
  if (known.length < 3 || last.at - first.at < DISK.trendMs || uploaded > (first.value - last.value) / 2) return Infinity;
  const perSecond = Math.min(...[[first, middle], [middle, last]].map(([from, to]) => ((from.value - to.value) * 1_000) / (to.at - from.at)));
  return perSecond > 0 ? last.value / perSecond : Infinity;
}

/** @param {Record<string, any>} facts */
function connectors({ connectors: answer }) {
  const failed = answer?.connectors.filter((/** @type {any} */ each) => each.state === 'FAILED') ?? [];
  const links = failed.map((/** @type {any} */ { name }) => link(name, `#/connectors/${encodeURIComponent(name)}`));
  return [
    failed.length > 0 && finding('bad', `${plural(failed.length, 'connector')} ${be(failed.length, 'has', 'have')} failed`, 'Its page shows the cause. Correct that, and restart the connector.', some(links, '#/connectors')),
    answer?.warnings.length > 0 && finding('warn', 'Not every Connect worker answers', answer.warnings.join(' '), [link('connectors', '#/connectors')]),
  ];
}

/** What is wrong with a connector that may well be running. @param {any} connector @returns {Finding[]} */
export function connectorFindings({ name, mirror, refused, refusals = [], dropped, slot, faults, warnings = [] }) {
  const page = [link(name, `#/connectors/${encodeURIComponent(name)}`)];
  const reason = refusals.find((/** @type {any} */ each) => each.reason);
  return [
    slot?.state === 'lost' && finding('bad', `The replication slot of ${name} is lost`,
      'Changes are missing. Drop the slot, and reset the offsets of the connector for a new snapshot.', page),
    slot?.state === 'behind' && finding('bad', `The replication slot of ${name} holds back ${bytes(slot.retainedBytes)}`,
      'The disk of the database fills. Let the connector run, with a heartbeat if its tables are quiet.', page),
    refused > 0 && finding('warn', `${name} has refused ${plural(refused, 'record')}`,
      `${reason ? `${refusalLine(reason)}. ` : ''}Correct the cause, and run sluice connect redeliver.`, page),
    dropped > 0 && finding('warn', `${name} has dropped ${plural(dropped, 'record')}`,
      'Set errors.tolerance=none, or give a sink a dead-letter topic that takes them.', page),
    faults > 0 && mirror && finding('bad', `The mirror ${mirror} has a damaged copy`, warnings[0], page),
    faults > 0 && !mirror && finding('warn', `${name} has ${plural(faults, 'fault')}`, warnings[0], page),
    !faults && warnings.length > 0
      && finding('warn', `${name} has ${plural(warnings.length, 'warning')}`, warnings[0], page),
  ].filter(Boolean);
}

/** @param {{ topic: string | null, records: number, reason: string | null }} refusals */
export const refusalLine = ({ topic, records, reason }) =>
  `${plural(records, 'record')}${topic ? ` of ${topic}` : ''}${reason ? `: ${reason}` : ''}`;

/** A source's notes last as long as its columns, so the verdict would never be healthy. @param {any} connector */
const withoutNotes = (connector) => (connector.faults > 0 ? connector : { ...connector, warnings: [] });

/** @param {Record<string, any>} facts */
function copies({ connectors: answer }) {
  /** @type {Finding[]} */
  const all = answer?.connectors.map(withoutNotes).flatMap(connectorFindings) ?? [];
  const mild = all.filter(({ level }) => level !== 'bad');
  const more = mild.length - NAMED_MAX;
  return [
    ...all.filter(({ level }) => level === 'bad'),
    ...mild.slice(0, NAMED_MAX),
    more > 0 && finding('warn', `Connectors have ${plural(more, 'more finding')}`, 'Their list shows all.',
      [link('connectors', '#/connectors')]),
  ];
}

/** A query that has a reason has not been stopped by its user. @param {Record<string, any>} facts */
function queries({ queries: answer }) {
  const failed = answer?.queries.filter((/** @type {any} */ each) => each.state === 'failed' || (each.state === 'stopped' && each.reason)) ?? [];
  const stalled = answer?.queries.filter((/** @type {any} */ each) => each.state === 'running' && each.reason) ?? [];
  const links = (/** @type {any[]} */ found) => some(found.map(({ id }) => link(id, '#/sql')), '#/sql');
  return [failed.length > 0 && finding('bad', `${plural(failed.length, 'SQL query', 'SQL queries')} ${be(failed.length, 'has', 'have')} failed`, 'The page SQL shows the reason. Correct that, and resume the query.', links(failed)),
    stalled.length > 0 && finding('warn', `${plural(stalled.length, 'SQL query', 'SQL queries')} ${be(stalled.length, 'does', 'do')} not advance`, 'The page SQL shows the reason.', links(stalled))];
}

/** The oldest come first, so one page is enough to tell. @param {Record<string, any>} facts */
function transactions({ transactions: answer }) {
  if (!answer) return [];
  const { hanging, time } = answer;
  const long = answer.transactions.filter((/** @type {any} */ each) => time - each.started > LONG_OPEN_MS);
  const more = long.length === answer.transactions.length && answer.total > long.length ? 'At least ' : '';
  const links = (/** @type {string[]} */ names) => some(names.map((name) => link(name, '#/transactions')), '#/transactions');
  return [
    hanging.length > 0 && finding('bad', `${plural(hanging.length, 'transaction')} ${be(hanging.length, 'hangs', 'hang')}`, 'No coordinator will end it, and read_committed consumers wait behind it. Abort it.',
      links(hanging.map((/** @type {any} */ each) => `${each.topic}-${each.partition}`))),
    long.length > 0 && finding('warn', `${more}${plural(long.length, 'transaction')} ${be(long.length, 'has', 'have')} been open for more than ${seconds(LONG_OPEN_MS / 1_000)}`,
      'read_committed consumers wait behind it. Check its producer, or abort it.', links(long.map((/** @type {any} */ each) => each.transactionalId))),
  ];
}

/** @param {Record<string, any>} facts */
function groups({ late }) {
  return [late?.total > 0 && finding('warn', `${plural(late.total, 'group')} ${be(late.total)} more than ${seconds(LATE_SECONDS)} behind`, 'Start its consumers, or add some. Delete a group that is no longer used.',
    some(late.groups.map((/** @type {any} */ group) => link(`${group.group} (${seconds(group.lagSeconds)})`, pageOf(group))), '#/groups?sort=lag_seconds&order=desc', late.total))];
}
