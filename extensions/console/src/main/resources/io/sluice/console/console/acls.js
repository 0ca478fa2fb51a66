// SPDX-License-Identifier: Apache-2.0
/** The access control lists. */
import { call, withQuery } from './api.js';
import { announce, choice, dialog, field, h, mark, say } from './dom.js';
import { plural } from './format.js';
import { asked, formOf, rowButtons } from './forms.js';
import { List } from './list.js';
import { may } from './rights.js';
import { samples } from './samples.js';

/** @typedef {{ principal: string, permission: string, operation: string, resourceType: string, name: string, patternType: string, host: string }} Acl */

export const TYPES = { TOPIC: 'topic', GROUP: 'group', CLUSTER: 'cluster', TRANSACTIONAL_ID: 'transactional id' };
/** @type {Record<string, string[]>} */
export const OPERATIONS = {
  TOPIC: ['READ', 'WRITE', 'DESCRIBE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  GROUP: ['READ', 'DESCRIBE', 'DELETE', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS'],
  CLUSTER: ['DESCRIBE', 'CREATE', 'DELETE', 'ALTER', 'DESCRIBE_CONFIGS', 'ALTER_CONFIGS', 'CLUSTER_ACTION', 'IDEMPOTENT_WRITE'],
  TRANSACTIONAL_ID: ['WRITE', 'DESCRIBE', 'TWO_PHASE_COMMIT'],
};

/** A name without a type is that of a user. @param {string} typed */
export const principalOf = (typed) => (typed.includes(':') ? typed.trim() : `User:${typed.trim()}`);

/** @param {string} name @param {string} [value] */
export const textField = (name, value, required = true) => h('input', { type: 'text', name, value, required, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' });

/** @param {{ resourceType: string, name: string, patternType?: string }} resource */
export function resourceText({ resourceType, name, patternType }) {
  const type = resourceType.toLowerCase().replace('_', ' ');
  if (resourceType === 'CLUSTER') return 'the cluster';
  if (patternType === 'PREFIXED') return `every ${type} that begins with ${name}`;
  return patternType && name === '*' ? `every ${type}` : `${type} ${name}`;
}

/** @type {{ cell: (acl: Acl, before: Element) => any, [more: string]: any }[]} */
export const COLUMNS = [
  { title: 'Principal', kind: 'named', cell: (acl) => acl.principal },
  { title: 'Right', kind: 'whole', cell: rightOf },
  { title: 'On', kind: 'named', cell: resourceText },
  { title: 'From', cell: ({ host }) => (host === '*' ? 'any host' : host) },
];

/** @param {Acl} acl @param {Element} before */
function rightOf({ permission, operation }, before) {
  const element = say(before ?? h('span'), `${permission === 'DENY' ? 'denied: ' : ''}${operation}`);
  mark(element, 'class', permission === 'DENY' && 'denied');
  return element;
}

/** @param {URLSearchParams} address @returns {import('./access.js').Tab} */
export function acls(address) {
  const actions = { title: 'Actions', cell: (/** @type {Acl} */ _, /** @type {Element} */ before) => (may('ALTER', samples.session) ? rowButtons(before, { 'Remove…': remove }) : '') };
  const off = 'No authorizer is configured, so everybody may do everything. "sluice security init" sets one up.';
  const list = new List([...COLUMNS, actions], address, {
    path: 'v1/acls', member: 'acls', noun: 'ACL', caption: 'ACLs', placeholder: 'Principal or resource', stacked: true, key: JSON.stringify,
    empty: () => (list.page.enforced ? 'No ACLs yet.' : off), note: (page) => !page.enforced && page.total > 0 && off,
  });
  return { list, note: 'A denial wins over every permission. READ, WRITE, DELETE and ALTER include DESCRIBE.', create: { text: 'New ACL', right: 'ALTER', open: () => addAcl() } };
}

/** @param {Acl} acl */
const remove = (acl) => asked('Remove the ACL', 'Remove', `${acl.permission} ${acl.operation} on ${resourceText(acl)} for ${acl.principal}.`, async () => {
  await call('DELETE', withQuery('v1/acls', acl));
  samples.look();
});

/** @param {Partial<Acl>} [given] what the form begins with @param {() => void} [added] */
export function addAcl(given = {}, added) {
  const [principal, name, host] = [textField('principal', given.principal), textField('name', given.name), textField('host', '*')];
  const type = choice('resourceType', TYPES);
  const pattern = choice('patternType', { LITERAL: 'this name, or * for all', PREFIXED: 'names that begin like this' });
  const permission = choice('permission', { ALLOW: 'allow', DENY: 'deny' });
  const operations = h('div', { class: 'operations' });
  const resource = h('div', { class: 'two' }, field('Name', name), field('Applies to', pattern));
  function showType() {
    resource.hidden = name.disabled = type.value === 'CLUSTER';
    operations.replaceChildren(...[...OPERATIONS[type.value], 'ALL'].map((value) => h('label', { class: 'check' }, h('input', { type: 'checkbox', value, checked: value === given.operation }), value)));
  }
  async function save() {
    const common = { principal: principalOf(principal.value), permission: permission.value, resourceType: type.value, host: host.value.trim(), ...(name.disabled ? {} : { name: name.value.trim(), patternType: pattern.value }) };
    const chosen = [...operations.querySelectorAll(':checked')].map((box) => ({ ...common, operation: box.value }));
    if (!chosen.length) throw new Error('Choose at least one operation.');
    await call('POST', 'v1/acls', { acls: chosen });
    announce(`${plural(chosen.length, 'ACL')} added.`);
    samples.look();
    added?.();
  }
  type.value = given.resourceType ?? 'TOPIC';
  type.addEventListener('change', showType);
  showType();
  dialog('New ACL', formOf(save, [field('Principal', principal, 'Such as alice, or * for every user'), h('div', { class: 'two' }, field('Effect', permission), field('Resource', type)), resource,
    h('fieldset', null, h('legend', null, 'Operations'), operations), field('From host', host, 'An IP address, a CIDR block, or * for all')], h('button', { class: 'main' }, 'Add')));
}
