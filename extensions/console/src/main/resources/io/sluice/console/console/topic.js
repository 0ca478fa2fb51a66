// SPDX-License-Identifier: Apache-2.0
/** One topic: a head, and tabs for what can be seen and done. */
import { plural, rate } from './format.js';
import { h, mark, renew, say } from './dom.js';
import { damageOf } from './findings.js';
import { failureLine } from './forms.js';
import { isShown, mapLink } from './navigation.js';
import { may, notFound } from './rights.js';
import { samples } from './samples.js';
import { subjectPage, subjectsOf } from './schema-api.js';
import { configs } from './configs.js';
import { consumers } from './group-list.js';
import { partitions } from './partitions.js';
import { produce } from './produce.js';
import { tail } from './tail.js';
import { sizeOf } from './tier.js';

/** With the rights of which a tab needs one. @type {[string, string, (name: string, view: URLSearchParams, ...rest: string[]) => any, ...string[]][]} */
const TABS = [
  ['records', 'Records', tail, 'READ'],
  ['partitions', 'Partitions', partitions, 'DESCRIBE'],
  ['produce', 'Produce', produce, 'WRITE'],
  ['consumers', 'Consumers', consumers, 'DESCRIBE'],
  ['settings', 'Settings', configs, 'DESCRIBE_CONFIGS', 'ALTER', 'DELETE'],
];

/** Stands in until the topic is known, and with it the first tab that the user may see. */
const undecided = () => ({ element: h('div'), update() {}, close() {} });

export function topic(name, view, tab, ...rest) {
  const [chosen, , make, ...needs] = TABS.find(([id]) => id === tab) ?? [null, '', undecided, 'DESCRIBE'];
  const inside = make(name, view, ...rest);
  const facts = h('p', { class: 'note' });
  const links = h('span');
  const schemas = h('p', { class: 'note subjects', hidden: true }, 'Schemas:', links);
  const base = `#/topics/${encodeURIComponent(name)}`;
  const gone = h('p', { class: 'info', hidden: true });
  const failure = failureLine();
  const damage = h('div');
  const sql = h('a', { href: `#/sql/${encodeURIComponent(name)}`, hidden: true }, 'Query with SQL');
  const tabs = TABS.map(([id, text]) => h('a', { href: `${base}/${id}`, 'aria-current': id === chosen && 'page' }, text));
  return {
    title: name,
    section: 'topics',
    element: h('div', null,
      h('p', { class: 'crumbs' }, h('a', { href: '#/topics' }, 'Topics'), ' /'),
      h('div', { class: 'line' }, h('h1', { class: 'mono' }, name), h('div', { class: 'line' }, facts, mapLink('topic', name), sql)), schemas,
      h('nav', { class: 'tabs', 'aria-label': 'Topic' }, tabs),
      failure.element, damage, gone, inside.element),
    update() {
      if (!samples.cluster) return;
      const { value: entry, error } = samples.topic(name);
      failure.tell(error);
      const scrub = may('DESCRIBE', samples.session) ? samples.read('v1/scrub').value : undefined;
      renew(damage, [damageOf(scrub, name)].filter(Boolean),
        (text) => h('p', { class: 'problem' }, text, ' ', h('a', { href: '#/' }, 'What to do')));
      const allowed = (rights) => rights.some((right) => may(right, entry));
      if (entry && !chosen && isShown(gone)) location.replace(`${base}/${may('READ', entry) ? 'records' : 'partitions'}`);
      TABS.forEach(([, , , ...rights], i) => (tabs[i].hidden = !allowed(rights)));
      gone.hidden = entry ? allowed(needs) : entry === undefined;
      say(gone, entry ? `You need the right ${needs[0]} on this topic.` : notFound('topic', name));
      mark(inside.element, 'hidden', !gone.hidden);
      sql.hidden = !entry || !may('READ', entry);
      say(facts, entry ? told(entry) : '');
      renew(links, entry ? subjectsOf(name) : [], (subject) => h('a', { href: subjectPage(subject) }, subject));
      schemas.hidden = !links.children.length;
      inside.update(entry);
    },
    keys: inside.keys,
    close: () => inside.close(),
  };
}

function told(entry) {
  const parts = [plural(entry.partitions.length, 'partition'), plural(entry.replicas, 'replica'), plural(entry.records, 'record'), sizeOf(entry), rate(entry.rate)];
  return parts.join(' · ');
}
