// SPDX-License-Identifier: Apache-2.0
/** The settings of a connector as fields of a form. A plugin can have hundreds, so most are shown only on demand. */
import { h, mark, say } from './dom.js';
import { plural } from './format.js';

/** @typedef {import('./connect-api.js').Config} Config */
/** @typedef {{ name: string, type: string, required: boolean, default_value: string | null, importance: string, documentation: string | null }} Definition */
/** @typedef {{ name: string, errors: string[], recommended_values: string[] }} Result */
/** What Connect answers to a validation. @typedef {{ error_count: number, configs: { definition: Definition | null, value: Result | null }[] }} Validation */

const ENCRYPTED = '${sluice:';
/** For settings that no plugin declares. The node decides what it encrypts; this only keeps them off the screen. */
const SECRET_NAME = /(password|passphrase|secret|token|jaas\.config|(secret|access|api|private)[._-]?key)$/i;
/** Plugins declare these as optional, but most connectors need them. */
const USUAL = /^((\w+\.)?(port|user|username|password)|table\.include\.list)$/;
/** Longer documentation is cut until the user asks for it. */
const ABOUT_LENGTH = 170;
/** Plugins write their documentation for a web page. */
const TAGS = /<\/?(a|b|br|code|em|i|li|ol|p|pre|strong|ul)\b[^>]*>/g;
const IMPORTANCE = ['HIGH', 'MEDIUM', 'LOW'];
/** The node's own setting, which no plugin declares. @type {Definition} */
const USER = { name: 'sluice.user', type: 'STRING', required: false, default_value: null, importance: 'HIGH', documentation: 'The user whose rights and quotas the connector has. By default, its creator.' };

let ids = 0;

/** One setting. The page never has a stored secret, only its ciphertext, which it sends back unless the user replaces it. */
class Field {
  /** @type {Definition | undefined} */
  definition;
  isRequired = false;
  /** It is required or usual, and stands at the top. */
  isBasic = false;
  /** It stays in sight once it has had a value or an error. */
  isPinned = false;
  #stored;
  #suggested = '';
  #keepsSecret;
  #note = h('span', { class: 'tag', hidden: true }, 'required');
  #about = h('small', { id: `about-${++ids}` });
  #documentation = '';
  #isWhole = false;
  #more = h('button', { type: 'button', class: 'link', hidden: true, onclick: () => this.#document(!this.#isWhole) });
  #error = h('p', { id: `error-${ids}`, class: 'refusal', hidden: true });
  #choices = h('datalist', { id: `choices-${ids}` });

  /** @param {string} name @param {string | undefined} stored @param {boolean} editable */
  constructor(name, stored, editable) {
    this.name = name;
    this.#stored = stored;
    this.#keepsSecret = stored?.includes(ENCRYPTED) ?? false;
    const isLong = !this.#keepsSecret && /[\r\n]/.test(stored ?? '');
    this.input = h(isLong ? 'textarea' : 'input', {
      id: `setting-${ids}`, name, rows: isLong && '4', spellcheck: 'false', autocapitalize: 'none', readonly: !editable, 'aria-describedby': `error-${ids} about-${ids}`, oninput: () => this.refuse([]),
    });
    this.input.value = this.#keepsSecret ? '' : stored ?? '';
    this.initial = this.input.value;
    const remove = h('button', { type: 'button', 'aria-label': `Remove ${name}`, hidden: !this.#keepsSecret || !editable, onclick: () => this.#removeSecret(remove) }, 'Remove');
    this.element = h('div', { class: 'setting' }, h('div', { class: 'titled' }, h('label', { for: this.input.id, class: 'mono' }, name), this.#note),
      h('div', { class: 'control' }, this.input, remove, this.#choices, this.#error), h('p', { class: 'note' }, this.#about, ' ', this.#more));
    this.#dress([]);
  }

  /** Undefined if it is not set. @returns {string | undefined} */
  get value() {
    if (this.input.value !== this.initial) return this.input.value || undefined;
    return this.#stored;
  }

  /** @param {Definition | null} definition @param {string[]} choices */
  describe(definition, choices) {
    this.definition = definition ?? undefined;
    this.#documentation = definition?.documentation?.replace(TAGS, ' ') ?? '';
    this.#document(this.#isWhole);
    this.#note.hidden = !this.isRequired;
    mark(this.input, 'aria-required', this.isRequired && 'true');
    this.#dress(definition?.type === 'BOOLEAN' ? ['true', 'false'] : choices);
  }

  /** Fills the field, unless the user has. @param {string} value */
  suggest(value) {
    if (this.input.value === this.#suggested) this.input.value = this.#suggested = value;
  }

  /** @param {string[]} errors */
  refuse(errors) {
    // Connect checks a value that it can't parse once more, as null
    const distinct = new Set(errors.filter((error, i) => i === 0 || !error.startsWith('Invalid value null ')));
    say(this.#error, [...distinct].join('\n')).hidden = !errors.length;
    mark(this.input, 'aria-invalid', errors.length > 0 && 'true');
    this.isPinned ||= errors.length > 0;
  }

  /** @param {string} text in lower case */
  matches(text) {
    return `${this.name} ${this.#documentation}`.toLowerCase().includes(text);
  }

  /** @param {boolean} isWhole */
  #document(isWhole) {
    const isLong = this.#documentation.length > ABOUT_LENGTH;
    this.#isWhole = isWhole;
    say(this.#about, isLong && !isWhole ? this.#documentation.slice(0, ABOUT_LENGTH - 30).replace(/\s*\S*$/, '…') : this.#documentation);
    say(this.#more, isWhole ? 'less' : 'more').hidden = !isLong;
  }

  /** @param {string[]} choices */
  #dress(choices) {
    const isSecret = this.#keepsSecret || this.definition?.type === 'PASSWORD' || SECRET_NAME.test(this.name);
    mark(this.input, 'type', isSecret ? 'password' : 'text');
    // with "off", a browser would fill in the user's password for the console
    mark(this.input, 'autocomplete', isSecret ? 'new-password' : 'off');
    mark(this.input, 'list', choices.length > 0 && this.#choices.id);
    this.#choices.replaceChildren(...choices.map((value) => h('option', { value })));
    const kept = this.input.readOnly ? 'secret' : 'secret; type to replace it';
    mark(this.input, 'placeholder', this.#keepsSecret ? kept : !isSecret && this.definition?.default_value);
  }

  /** @param {HTMLElement} button */
  #removeSecret(button) {
    this.#stored = undefined;
    this.#keepsSecret = false;
    this.input.value = '';
    mark(this.input, 'placeholder', null);
    button.hidden = true;
    this.input.focus();
  }
}

export class Fields {
  /** @type {Map<string, Field>} */
  #fields = new Map();
  #fixed;
  #editable;
  #showsAll = false;
  #first = h('div', { class: 'fields' });
  #others = h('div', { class: 'fields' });
  #search = h('input', {
    type: 'search', class: 'grow', placeholder: 'Name or description', 'aria-label': 'Search more settings', 'data-search': true,
    oninput: () => this.#showOthers(), onkeydown: (/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && event.preventDefault(),
  });
  #all = h('button', { type: 'button', onclick: () => this.#toggle() });
  #add = h('button', { type: 'button', class: 'link', onclick: () => this.#addSearched() });
  #nothing = h('p', { class: 'note' });

  /**
   * @param {Config} stored
   * @param {Config} fixed what the form does not let the user change
   * @param {boolean} editable
   */
  constructor(stored, fixed, editable) {
    this.#fixed = fixed;
    this.#editable = editable;
    for (const name of Object.keys(stored).sort()) {
      if (!Object.hasOwn(fixed, name)) this.#field(name, stored[name]).isPinned = true;
    }
    this.#field(USER.name).describe(USER, []);
    this.element = h('div', { class: 'parts' }, this.#first,
      editable && h('section', null, h('h2', null, 'More settings'), h('div', { class: 'tools' }, this.#search, this.#all), this.#others, this.#nothing, this.#add));
    this.#arrange();
  }

  /** @returns {Config} */
  get config() {
    return { ...Object.fromEntries([...this.#fields.values()].filter((field) => field.value !== undefined).map((field) => [field.name, field.value])), ...this.#fixed };
  }

  /**
   * Adds the settings that a validation names.
   * @param {Validation} validation
   * @param {Config} [checked] the settings that it is about. Without them, its errors only tell what is required: Debezium declares this in no other way
   */
  describe({ configs }, checked) {
    const isBlank = !checked;
    for (const { definition, value } of configs) {
      const name = definition?.name ?? value.name;
      if (Object.hasOwn(this.#fixed, name)) continue;
      const field = this.#field(name);
      const errors = value?.errors ?? [];
      // a sink needs only one of topics and topics.regex
      field.isRequired ||= definition?.required || (isBlank && errors.length > 0 && name !== 'topics.regex');
      field.isBasic ||= field.isRequired || (isBlank && USUAL.test(name));
      field.isPinned ||= field.isBasic;
      field.describe(definition, value?.recommended_values ?? []);
      // the user may have typed meanwhile
      if (checked && checked[name] === field.value) field.refuse(errors);
    }
    this.#arrange();
  }

  /** @param {Config} values for the fields that the user has not changed */
  suggest(values) {
    const hidden = Object.keys(values).some((name) => !this.#field(name).isPinned);
    for (const [name, value] of Object.entries(values)) this.#field(name).suggest(value);
    if (hidden) this.#arrange();
  }

  /** Moves the focus to the first field with an error. */
  showError() {
    this.#first.querySelector('[aria-invalid]')?.focus();
  }

  /** @param {string} name @param {string} [stored] */
  #field(name, stored) {
    if (!this.#fields.has(name)) this.#fields.set(name, new Field(name, stored, this.#editable));
    return this.#fields.get(name);
  }

  #toggle() {
    this.#showsAll = !this.#showsAll;
    this.#search.value = '';
    this.#showOthers();
  }

  /** They are at the end of the page, and would otherwise appear below the screen. */
  #showOthers() {
    this.#arrange();
    this.#search.scrollIntoView({ block: 'nearest' });
  }

  /** Converters, clients and transforms have settings that no plugin lists. */
  #addSearched() {
    const field = this.#field(this.#search.value.trim());
    field.isPinned = true;
    this.#search.value = '';
    this.#arrange();
    field.input.focus();
  }

  #arrange() {
    const all = [...this.#fields.values()];
    for (const field of all) field.isPinned ||= field.value !== undefined;
    const text = this.#search.value.trim();
    const wanted = text.toLowerCase();
    const others = all.filter((field) => !field.isPinned);
    const rank = (/** @type {Field} */ field) => (field.name.toLowerCase().includes(wanted) ? 0 : IMPORTANCE.length) + IMPORTANCE.indexOf(field.definition?.importance);
    const found = text || this.#showsAll ? others.filter((field) => field.matches(wanted)).sort((a, b) => rank(a) - rank(b)) : [];
    // moving a field takes the focus from it
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    this.#first.replaceChildren(...all.filter((field) => field.isPinned).sort((a, b) => Number(b.isBasic) - Number(a.isBasic)).map((field) => field.element));
    this.#others.replaceChildren(...found.map((field) => field.element));
    focused?.focus({ preventScroll: true });
    say(this.#all, this.#showsAll ? 'Hide them' : `Show ${plural(others.length, 'setting')}`).hidden = !others.length;
    mark(this.#all, 'aria-expanded', String(this.#showsAll));
    say(this.#nothing, `No other setting matches "${text}".`).hidden = !text || found.length > 0;
    say(this.#add, `Add a setting named "${text}"`).hidden = !/^\S+$/.test(text) || this.#fields.has(text) || Object.hasOwn(this.#fixed, text);
  }
}
