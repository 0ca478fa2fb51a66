// SPDX-License-Identifier: Apache-2.0
/** Takes records out of the page. They are written as `sluice consume --json` does, one a line, with the bytes that are stored. */
import { text, toBase64 } from './bytes.js';
import { stored } from './decoded.js';
import { announce, h } from './dom.js';
import { plural } from './format.js';

/** @typedef {import('./newest.js').TopicRecord} TopicRecord */

/** @param {Uint8Array | string | null} bytes */
const written = (bytes) => (bytes == null || typeof bytes === 'string' ? bytes : text(bytes) ?? { base64: toBase64(bytes) });

/** Each partition is in the order of its offsets, whatever the page shows: an import must leave each key with its newest value. @param {TopicRecord[]} records */
function lines(records) {
  const ordered = [...records].sort((a, b) => a.partition - b.partition || a.offset - b.offset);
  return ordered.map(({ topic, partition, offset, timestamp, key, value, headers }) => JSON.stringify({
    topic, partition, offset, timestamp, key: written(key), value: written(value), headers: headers.map(([name, content]) => ({ key: name, value: written(content) })),
  }) + '\n').join('');
}

/** @param {Error} error */
const failed = (error) => announce(error.message, 'bad');

/** @param {TopicRecord[]} shown @param {TopicRecord[]} saved */
const without = (shown, saved) => (saved.length < shown.length ? `, without ${plural(shown.length - saved.length, 'record')} that the log no longer has` : '');

/** @param {TopicRecord[]} records @param {string} what for the message */
export const copyRecords = (records, what) => stored(records).then((exact) => copy(lines(exact), what + without(records, exact)), failed);

/** @param {TopicRecord[]} records @param {string} name of the file */
export const downloadRecords = (records, name) => stored(records).then((exact) => {
  download(name, lines(exact));
  if (exact.length < records.length) announce(`Downloaded ${name}${without(records, exact)}.`);
}, failed);

/**
 * @param {string} content
 * @param {string} what for the message: "1 record"
 */
export async function copy(content, what) {
  try {
    await (navigator.clipboard?.writeText(content) ?? copyByHand(content));
    announce(`Copied ${what}.`);
  } catch {
    announce('The browser does not allow copying.', 'bad');
  }
}

/** Browsers offer the clipboard only to pages from HTTPS or localhost. @param {string} content */
function copyByHand(content) {
  const box = h('textarea', { class: 'hidden', 'aria-hidden': 'true' });
  box.value = content;
  document.body.append(box);
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  box.select();
  const done = document.execCommand('copy');
  box.remove();
  focused?.focus();
  if (!done) throw new Error('not copied');
}

/**
 * @param {string} name of the file
 * @param {string | Uint8Array} content
 */
export function download(name, content, type = 'application/x-ndjson') {
  const address = URL.createObjectURL(new Blob([/** @type {BlobPart} */ (content)], { type }));
  h('a', { href: address, download: name }).click();
  // the browser has begun to read it by the next turn
  setTimeout(() => URL.revokeObjectURL(address));
}
