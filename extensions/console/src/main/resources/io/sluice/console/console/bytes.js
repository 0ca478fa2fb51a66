// SPDX-License-Identifier: Apache-2.0
/** Bytes of keys and values, as text, JSON or hex. */
import { h } from './dom.js';

// a byte order mark is part of the text: what is copied or sent again has to be the same
const STRICT = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
/** Control characters but tab and line ends: binary formats, such as Protobuf, are often valid UTF-8. */
// eslint-disable-next-line no-control-regex
const BINARY = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]/;
/** More would not fit into the inspector. */
const COLUMNS = 8;
const PREVIEW_BYTES = 24;
/** More of one value than that is not put into the page. */
export const SHOWN_MAX = 64 * 1024;

/** The text, or null if the bytes are no UTF-8. */
export function text(bytes) {
  try {
    return STRICT.decode(bytes);
  } catch {
    return null;
  }
}

/** Whether it is text for people. */
export const isReadable = (found) => found != null && !BINARY.test(found);

/** Values may have megabytes, so these are loops: calling a function for each byte takes much longer. */
export function fromBase64(base64) {
  if (base64 == null) return null;
  const found = atob(base64);
  const bytes = new Uint8Array(found.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = found.charCodeAt(i);
  return bytes;
}

export function toBase64(bytes) {
  let found = '';
  for (let i = 0; i < bytes.length; i += 8_192) found += String.fromCharCode(...bytes.subarray(i, i + 8_192));
  return btoa(found);
}

/** One line for a list: text, or hex if it is none. */
export function preview(bytes, max) {
  if (bytes == null) return null;
  const isCut = bytes.length > max * 4;
  const found = text(isCut ? bytes.subarray(0, beforeLast(bytes, max * 4)) : bytes);
  if (!isReadable(found)) return hexLine(bytes);
  return found.slice(0, max).replace(/\s+/g, ' ') + (found.length > max ? '…' : '');
}

/** Where the last character before `end` begins, if the bytes are UTF-8: a cut must not be in the middle of one. */
function beforeLast(bytes, end) {
  let at = end - 1;
  while (at > end - 4 && (bytes[at] & 0xc0) === 0x80) at--;
  return at;
}

/** Whether the text is a JSON object or list: a single number or word is better shown as text. */
export function json(bytes) {
  const found = bytes && text(bytes);
  if (!found || !/^\s*[[{]/.test(found)) return null;
  try {
    JSON.parse(found.trim());
    return found;
  } catch {
    return null;
  }
}

export const hexOf = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** The first bytes. */
export const hexLine = (bytes) => hexOf(bytes.subarray(0, PREVIEW_BYTES)) + (bytes.length > PREVIEW_BYTES ? ' …' : '');

/** As Kafka's serializers write numbers: signed and big-endian. @param {Uint8Array} bytes @returns {{ integer: string, float?: string } | null} */
export function numbers(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  if (bytes.length === 2) return { integer: String(view.getInt16(0)) };
  if (bytes.length === 4) return { integer: String(view.getInt32(0)), float: String(Number(view.getFloat32(0).toPrecision(7))) };
  return bytes.length === 8 ? { integer: String(view.getBigInt64(0)), float: String(view.getFloat64(0)) } : null;
}

/** Offset, eight bytes, and what of them is printable. */
export function hex(bytes) {
  const lines = [];
  for (let at = 0; at < bytes.length; at += COLUMNS) {
    const part = bytes.subarray(at, at + COLUMNS);
    const shown = Array.from(part, (byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
    lines.push(`${at.toString(16).padStart(6, '0')}  ${hexOf(part).padEnd(3 * COLUMNS)} ${shown}`);
  }
  return lines.join('\n');
}

const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d[\d.eE+-]*)|(true|false|null)|([[{])\s*([\]}])|([[{])|([\]}])|(,)|\s+/g;

/**
 * JSON on many lines, with colours. It goes over the text and not over what JSON.parse makes of it, for that would round long numbers and lose
 * names that are given twice.
 */
export function pretty(source, paint = (kind, token) => h('span', { class: kind }, token)) {
  const parts = [];
  let depth = 0;
  const line = () => '\n' + '  '.repeat(Math.max(0, depth));
  for (const [whole, string, colon, number, word, opened, closed, open, close, comma] of source.matchAll(TOKEN)) {
    if (string) parts.push(paint(colon ? 'name' : 'string', string), colon ? ': ' : '');
    else if (number || word) parts.push(paint(number ? 'figure' : 'word', whole));
    else if (opened) parts.push(opened + closed);
    else if (open) {
      depth++;
      parts.push(open + line());
    } else if (close) {
      depth--;
      parts.push(line() + close);
    } else if (comma) parts.push(',' + line());
  }
  return parts;
}

/** The same as plain text. @param {string} source */
export const indented = (source) => pretty(source, (_, token) => token).join('');
