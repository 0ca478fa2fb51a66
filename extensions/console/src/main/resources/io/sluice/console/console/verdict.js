// SPDX-License-Identifier: Apache-2.0
/** The top of the first page: whether the cluster is healthy, and if not, why. */
import { withQuery } from './api.js';
import { h, mark, renew, say } from './dom.js';
import { findings, lastCheck, NAMED_MAX, redundancy } from './findings.js';
import { plural } from './format.js';
import { LATE_SECONDS } from './lag.js';
import { isRestricted, may } from './rights.js';
import { samples } from './samples.js';

/** For the line about a request that has failed. @type {Record<string, string>} */
const SUBJECTS = { totals: 'Partitions', scrub: 'Logs', late: 'Groups', transactions: 'Transactions', connectors: 'Connectors', queries: 'SQL queries', history: 'Disks', nodeDetails: 'Disks' };

const EVERYTHING = 'Nodes, partitions, disks, backups, groups, transactions, connectors and queries';
const OWN_ONLY = 'Disks, backups and connectors were not checked: that needs the right DESCRIBE on the cluster';

export function verdict() {
  const title = h('h2', { role: 'status' }, 'Checking…');
  const checked = h('p');
  const list = h('ul');
  const notes = h('div', { class: 'redundancy' });
  const element = h('section', { class: 'health', 'aria-label': 'Health' }, h('header', null, title, checked), list, notes);
  return {
    element,
    /** @param {Record<string, import('./samples.js').Answer | false>} known what the page reads anyway */
    update(known) {
      const answers = Object.entries({
        ...known,
        late: samples.read(withQuery('v1/overview/groups', { late: LATE_SECONDS, sort: 'lag_seconds', order: 'desc', limit: NAMED_MAX })),
        transactions: samples.read('v1/transactions'),
        scrub: may('DESCRIBE', samples.session) && samples.read('v1/scrub'),
        connectors: may('DESCRIBE', samples.session) && samples.read('v1/connectors'),
        queries: samples.cluster.hasQueries && samples.read('v1/sql/queries'),
      }).flatMap(([name, answer]) => (answer ? [{ name, ...answer }] : []));
      const facts = Object.fromEntries(answers.map(({ name, value }) => [name, value]));
      const found = [
        ...findings({ ...facts, details: facts.nodeDetails?.nodes, cluster: samples.cluster, nodes: samples.nodes }),
        ...answers.filter(({ error }) => error && !samples.problem).map(({ name, error }) => ({ level: 'warn', title: `${SUBJECTS[name]} could not be checked`, advice: error.message, links: [] })),
      ];
      // trouble is shown at once, but health only when everything is known
      const level = found[0]?.level ?? (samples.problem || answers.some(({ value }) => !value) ? 'unknown' : 'good');
      mark(element, 'data-level', level);
      say(title, { bad: 'The cluster is in trouble', warn: 'The cluster needs attention', good: isRestricted() ? 'All that you may see is healthy' : 'The cluster is healthy', unknown: 'Checking…' }[level]);
      say(checked, found.length ? plural(found.length, 'finding')
        : may('DESCRIBE', samples.session) ? EVERYTHING + lastCheck(facts.scrub) : OWN_ONLY);
      list.hidden = !found.length;
      renew(list, found, item);
      renew(notes, redundancy(samples.cluster, samples.nodes), (note) => h('p', null, note));
    },
  };
}

/** @param {import('./findings.js').Finding} finding */
function item({ level, title, advice, links }) {
  return h('li', { 'data-level': level }, h('strong', null, title), h('p', null, advice), links.length > 0 && h('p', { class: 'links' }, links.map(({ text, href }) => h(href ? 'a' : 'span', href ? { href } : null, text))));
}
