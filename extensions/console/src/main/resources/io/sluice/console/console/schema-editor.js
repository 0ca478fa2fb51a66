// SPDX-License-Identifier: Apache-2.0
/** The form that tests and registers a schema. */
import { call } from './api.js';
import { announce, choice, field, h } from './dom.js';
import { goFrom } from './navigation.js';
import { samples } from './samples.js';
import { registryPath, subjectPage, typeOf, TYPES } from './schema-api.js';
import { formatted } from './schema-views.js';

/** @typedef {import('./schema-api.js').Reference} Reference */

/** @type {Record<string, string>} */
const EXAMPLES = {
  AVRO: '{"type": "record", "name": "Order", "fields": [\n  {"name": "item", "type": "string"}\n]}',
  PROTOBUF: 'syntax = "proto3";\n\nmessage Order {\n  string item = 1;\n}',
  JSON: '{"type": "object", "additionalProperties": false, "properties": {\n  "item": {"type": "string"}\n}}',
};
const LATEST = -1;

/** @param {object} properties */
const textInput = (properties) => h('input', { type: 'text', required: true, spellcheck: 'false', autocomplete: 'off', ...properties });

/** @param {() => void} onRemove */
function referenceRows(onRemove) {
  const rows = h('div', { class: 'pairs-form references' });
  const add = (/** @type {Partial<Reference>} */ { name, subject, version }) => {
    const row = h('div', null,
      textInput({ 'aria-label': 'Name of the reference', placeholder: 'type name, import or $ref', value: name }),
      textInput({ 'aria-label': 'Subject of the reference', placeholder: 'subject', value: subject }),
      h('input', { type: 'number', min: '1', 'aria-label': 'Version of the reference', placeholder: 'latest', value: version }),
      h('button', { type: 'button', 'aria-label': 'Remove this reference', class: 'quiet', onclick: () => { row.remove(); onRemove(); } }, '×'));
    return rows.appendChild(row);
  };
  return {
    element: h('fieldset', null, h('legend', null, 'References'), rows, h('button', { type: 'button', onclick: () => add({}).firstElementChild.focus() }, 'Add a reference')),
    add,
    read: () => [...rows.children].map(({ children: [name, subject, version] }) => ({ name: name.value, subject: subject.value, version: Number(version.value) || LATEST })),
  };
}

/** @param {string} subject @param {object} body */
async function test(subject, body) {
  const answer = await call('POST', registryPath('compatibility/subjects', subject, '/versions?verbose=true'), body);
  if (answer.is_compatible) return h('p', { class: 'info compatible' }, 'The schema is compatible at the level of this subject. Nothing was registered.');
  return h('div', { class: 'problem' }, h('strong', null, 'The schema is not compatible.'), answer.messages.map((/** @type {string} */ message) => h('p', null, message)));
}

/** The registry would add a version to a subject that exists. @type {typeof register} */
async function create(subject, body, button) {
  const names = await call('GET', `subjects?subjectPrefix=${encodeURIComponent(subject)}`);
  if (names.includes(subject)) throw new Error(`The subject "${subject}" exists. Add a version on its page.`);
  return register(subject, body, button);
}

/** @param {string} subject @param {object} body @param {Element} button */
async function register(subject, body, button) {
  const { version, id } = await call('POST', registryPath('subjects', subject, '/versions'), body);
  announce(`The schema is version ${version} of ${subject}, with id ${id}.`);
  await samples.look();
  goFrom(button, subjectPage(subject, version));
  return '';
}

/** It asks for a new subject, unless `update` gives it a version to start from. */
export function schemaEditor() {
  const name = textInput({ name: 'subject', placeholder: 'orders-value' });
  const named = field('Subject', name, 'The topic, followed by -value or -key. A schema that others refer to can have any name.');
  const type = choice('type', TYPES);
  const text = h('textarea', { rows: '16', required: true, spellcheck: 'false', name: 'schema', placeholder: EXAMPLES.AVRO });
  const result = h('div', { class: 'verdict', role: 'status' });
  const references = referenceRows(edited);
  const testing = h('button', { hidden: true }, 'Test compatibility');
  const registering = h('button', { class: 'main' }, 'Register');
  const request = () => ({ schemaType: type.value, schema: text.value, references: references.read(), metadata });
  /** That of the version to start from. @type {object | undefined} */
  let metadata;
  /** @type {string | undefined} */
  let subject;

  function edited() {
    text.placeholder = EXAMPLES[type.value];
    result.replaceChildren();
  }

  async function onsubmit(/** @type {SubmitEvent} */ event) {
    event.preventDefault();
    const body = request();
    testing.disabled = registering.disabled = true;
    const verdict = await (subject && event.submitter === testing ? test(subject, body) : subject ? register(subject, body, registering) : create(name.value.trim(), body, registering))
      .catch((error) => h('p', { class: 'problem' }, error.message));
    testing.disabled = registering.disabled = false;
    if (JSON.stringify(body) === JSON.stringify(request())) result.replaceChildren(verdict);
    result.scrollIntoView({ block: 'nearest' });
  }

  return {
    element: h('form', { class: 'form', onsubmit, oninput: edited }, named, h('div', { class: 'tools' }, field('Type', type)), field('Schema', text), references.element, h('div', { class: 'line' }, testing, registering), result),
    /** @param {import('./subject.js').Shown} shown */
    update({ version, mayWrite }) {
      registering.hidden = !mayWrite;
      if (subject) return;
      ({ subject, metadata } = version);
      named.remove();
      testing.hidden = false;
      type.value = typeOf(version);
      text.value = formatted(version);
      version.references?.forEach(references.add);
    },
  };
}
