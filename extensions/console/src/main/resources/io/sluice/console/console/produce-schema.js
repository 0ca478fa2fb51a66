// SPDX-License-Identifier: Apache-2.0
/** What the Produce form needs for a key or value that is encoded with a schema. */
import { indented, text, toBase64 } from './bytes.js';
import { field, h } from './dom.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

export class SchemaInput {
  #subject; #input; #kind;
  #id = h('input', { type: 'number', min: '1', placeholder: 'latest' });
  /** Whether the kind is no longer the form's default. */
  #isSettled = false;
  /** What a copy began with. @type {{ json: string, id: string, bytes: Uint8Array } | undefined} */
  #original;

  /** @param {string} topic @param {import('./decoded.js').Part} part @param {HTMLInputElement} input @param {HTMLSelectElement} kind */
  constructor(topic, part, input, kind) {
    this.part = part;
    this.#subject = `${topic}-${part}`;
    this.#input = input;
    this.#kind = kind;
    this.element = field(`Schema id of the ${part}`, this.#id, `Empty for the latest version of ${this.#subject}. Protobuf uses its first message.`);
    for (const control of [input, kind]) control.addEventListener('input', () => (this.#isSettled = true));
  }

  get isChosen() {
    return this.#kind.value === 'schema';
  }

  /** @param {string[]} subjects of the topic */
  suggest(subjects) {
    if (!this.#isSettled && subjects.includes(this.#subject)) this.#kind.value = 'schema';
  }

  /** @param {TopicRecord} record as it was shown @param {TopicRecord} stored */
  fill(record, stored) {
    const id = record[`${this.part}Schema`];
    this.#isSettled = true;
    if (id == null) return;
    const json = text(record[this.part]);
    this.#kind.value = 'schema';
    this.#id.value = id;
    this.#input.value = this.part === 'key' ? json : indented(json);
    this.#original = { json: this.#input.value, id: this.#id.value, bytes: stored[this.part] };
  }

  /** Encoding a copy again could change its bytes, and with them the identity of a key. */
  get #isUnchanged() {
    return this.#input.value === this.#original?.json && this.#id.value === this.#original.id;
  }

  /** Its members of the record, as text, so that numbers keep their digits. */
  members() {
    if (this.#isUnchanged) return `"${this.part}Base64":"${toBase64(this.#original.bytes)}"`;
    const json = this.part === 'key' ? this.#input.value || 'null' : this.#input.value;
    checkJson(this.part, json);
    return `"${this.part}":${json}${this.#id.value && `,"${this.part}Schema":${Number(this.#id.value)}`}`;
  }
}

/** @param {string} part @param {string} json */
export function checkJson(part, json) {
  try {
    JSON.parse(json);
  } catch (error) {
    throw new Error(`The ${part} is not valid JSON: ${error.message}`, { cause: error });
  }
}
