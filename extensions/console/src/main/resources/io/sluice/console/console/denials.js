// SPDX-License-Identifier: Apache-2.0
/** Why a user was denied: the last denials, and the node's reason for any request. */
import { addAcl, COLUMNS as ACL_COLUMNS, OPERATIONS, principalOf, resourceText, textField, TYPES } from './acls.js';
import { get, withQuery } from './api.js';
import { choice, field, h, Table } from './dom.js';
import { count, moment } from './format.js';
import { problemLine, rowButtons } from './forms.js';
import { List } from './list.js';

/** @typedef {{ principal: string, host: string | null, action: string, operation: string, resourceType: string, name: string, time: number }} Denial */

/** @param {URLSearchParams} address @returns {import('./access.js').Tab} */
export function denials(address) {
  const form = question();
  /** @type {{ cell: (denial: Denial, before: Element) => any, [more: string]: any }[]} */
  const columns = [
    { title: 'Principal', kind: 'named', cell: (denial) => denial.principal },
    { title: 'Lacked', kind: 'named', cell: (denial) => `${denial.operation} on ${resourceText(denial)}` },
    { title: 'Time', kind: 'whole', cell: (denial) => moment(denial.time) },
    { title: 'Request', kind: 'wide named', cell: (denial) => denial.action },
    { title: 'From', kind: 'wide', cell: (denial) => denial.host },
    { title: 'Actions', cell: (_, before) => rowButtons(before, { 'Why?': form.ask }) },
  ];
  return {
    top: form.element,
    list: new List(columns, address, { path: 'v1/denials', member: 'denials', noun: 'denial', caption: 'Denials', placeholder: 'Principal or resource', stacked: true, key: JSON.stringify, empty: () => 'Nobody was denied since the nodes started.' }),
    note: 'The last denials of each node, the newest first. The audit log has the older ones.',
  };
}

function question() {
  const fields = { principal: textField('principal'), operation: choice('operation', {}), resourceType: choice('resourceType', TYPES), name: textField('name'), host: textField('host', '', false) };
  const problem = problemLine();
  const answer = h('div', { class: 'parts', role: 'status' });
  const submit = h('button', { class: 'main' }, 'Explain');
  function showType() {
    const chosen = fields.operation.value;
    fields.operation.replaceChildren(...OPERATIONS[fields.resourceType.value].map((value) => h('option', { selected: value === chosen }, value)));
    fields.name.disabled = fields.resourceType.value === 'CLUSTER';
  }
  async function explain() {
    const asked = { principal: principalOf(fields.principal.value), operation: fields.operation.value, resourceType: fields.resourceType.value, name: fields.name.disabled ? '' : fields.name.value };
    try {
      answer.replaceChildren(...explanation(await get(withQuery('v1/acls/check', { ...asked, host: fields.host.value.trim() })), () => addAcl(asked, explain)));
      problem.tell(null);
    } catch (error) {
      answer.replaceChildren();
      problem.tell(error.message);
    }
  }
  function onsubmit(/** @type {Event} */ event) {
    event.preventDefault();
    explain();
  }
  fields.resourceType.addEventListener('change', showType);
  showType();
  return {
    element: h('section', { class: 'question' }, h('form', { class: 'tools', onsubmit }, field('May this principal', fields.principal), field('perform', fields.operation), field('on the', fields.resourceType),
      field('named', fields.name), field('from the address (optional)', fields.host), submit), problem.element, answer),
    /** @param {Denial} denial */
    ask(denial) {
      fields.resourceType.value = denial.resourceType;
      showType();
      for (const [name, control] of Object.entries(fields)) control.value = denial[name] ?? '';
      submit.focus();
      explain();
    },
  };
}

/** @param {{ allowed: boolean, reason: string, acls: import('./acls.js').Acl[], total: number }} answer @param {() => void} allow */
function explanation({ allowed, reason, acls, total }, allow) {
  const table = new Table(ACL_COLUMNS, { key: JSON.stringify, caption: 'ACLs of this principal on this resource', stacked: true });
  table.update(acls);
  return [
    h('div', { class: 'line answer', 'data-level': allowed ? 'good' : 'bad' }, h('p', { class: 'named' }, h('strong', null, allowed ? 'Allowed. ' : 'Denied. '), reason),
      !allowed && h('button', { type: 'button', onclick: allow }, 'Add an ACL…')),
    ...(acls.length ? [h('p', { class: 'note' }, `${total > acls.length ? `${count(acls.length)} of the ${count(total)}` : 'The'} ACLs of this principal on this resource, from all hosts:`), table.element] : []),
  ];
}
