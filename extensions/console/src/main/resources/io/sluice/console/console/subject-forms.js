// SPDX-License-Identifier: Apache-2.0
/** Dialogs that change a compatibility level and delete versions. */
import { call, get } from './api.js';
import { announce, choice, dialog, field, h, say } from './dom.js';
import { confirmed, formOf } from './forms.js';
import { plural } from './format.js';
import { isShown } from './navigation.js';
import { samples } from './samples.js';
import { ifFound, registryPath, subjectPage, topicOf } from './schema-api.js';

/** @type {Record<string, string>} */
const LEVELS = {
  BACKWARD: 'A new schema must read what the latest version wrote. Upgrade consumers first.',
  BACKWARD_TRANSITIVE: 'A new schema must read what any version wrote. Upgrade consumers first.',
  FORWARD: 'The latest version must read what a new schema writes. Upgrade producers first.',
  FORWARD_TRANSITIVE: 'All versions must read what a new schema writes. Upgrade producers first.',
  FULL: 'A new schema and the latest version must read each other\'s records.',
  FULL_TRANSITIVE: 'A new schema and all versions must read each other\'s records.',
  NONE: 'New schemas are not compared with older ones.',
};

/** @param {Element} button @param {string} [subject] none for the global level */
export function changeLevel(button, subject) {
  const path = subject ? registryPath('config', subject) : 'config';
  get(`${path}?defaultToGlobal=true`).then((config) => isShown(button) && levelDialog(subject, path, config), (error) => announce(error.message, 'bad'));
}

/** @param {string | undefined} subject @param {string} path @param {{ compatibilityLevel: string, compatibilityPolicy?: string }} config */
function levelDialog(subject, path, config) {
  const meaning = h('span');
  const lenient = h('input', { type: 'checkbox', checked: config.compatibilityPolicy === 'LENIENT' });
  const level = h('select', { name: 'level', onchange: explain },
    Object.keys(LEVELS).map((name) => h('option', { selected: name === config.compatibilityLevel }, name)), subject && h('option', { value: '' }, 'the global level'));

  function explain() {
    say(meaning, LEVELS[level.value] ?? 'The subject loses its own settings and follows the global ones.');
    lenient.disabled = !level.value;
  }

  explain();
  dialog(subject ? `Compatibility of ${subject}` : 'Global compatibility', formOf(async () => {
    const compatibilityPolicy = lenient.checked ? 'LENIENT' : config.compatibilityPolicy && 'STRICT';
    await (level.value ? call('PUT', path, { compatibility: level.value, compatibilityPolicy }) : ifFound(call('DELETE', path)));
    await samples.look();
  }, [field('Level', level, meaning), h('label', { class: 'check wrapped' }, lenient, 'LENIENT: a JSON Schema may gain optional properties and lose any')], h('button', { class: 'main' }, 'Save')));
}

/** @param {import('./subject.js').Shown} shown */
export function deleteVersions({ version: { subject, version }, all, live }) {
  const scope = choice('scope', { version: `version ${version}`, subject: 'the subject with all its versions' });
  const permanent = h('input', { type: 'checkbox' });
  const name = topicOf(subject);
  const records = name ? samples.topic(name).value?.records : 0;
  confirmed(`Delete from ${subject}?`, subject, 'Delete', [
    field('Delete', scope, 'A deleted version is hidden from clients, but its records can still be decoded.'),
    h('label', { class: 'check wrapped' }, permanent, 'Permanently: nobody can decode its records any more, unless another subject has the same schema'),
    records > 0 && h('p', { class: 'info' }, `The topic ${name} has ${plural(records, 'record')} that may need this subject.`),
  ], async (go) => {
    const isWhole = scope.value === 'subject';
    const path = registryPath('subjects', subject, isWhole ? '' : `/versions/${version}`);
    // the registry deletes permanently only what is soft-deleted
    if (isWhole ? live.length : live.includes(version)) await ifFound(call('DELETE', path));
    else if (!permanent.checked) throw new Error('It is already deleted. Select "Permanently" to remove it.');
    if (permanent.checked) await call('DELETE', `${path}?permanent=true`);
    announce(`${isWhole ? '' : `Version ${version} of `}${subject} was deleted.`);
    if (permanent.checked) go(isWhole || all.length === 1 ? '#/schemas' : subjectPage(subject));
    await samples.look();
  });
}
