// SPDX-License-Identifier: Apache-2.0
/** Views of a topic's records that have a name. The browser keeps them. */
import { announce, dialog, field, h } from './dom.js';
import { formOf } from './forms.js';

/** @param {string} topic @param {URLSearchParams | string} view */
export const addressOf = (topic, view) => `#/topics/${encodeURIComponent(topic)}/records${String(view) && `?${view}`}`;

/** @param {string} topic @param {() => URLSearchParams} current */
export function savedViews(topic, current) {
  // clusters behind one proxy differ only in their paths
  const key = `sluice views ${location.pathname} ${topic}`;
  const element = h('div', { class: 'saved' });
  const save = h('button', { type: 'button', class: 'link', onclick: ask }, 'Save this view…');

  /** Queries by name. @returns {Map<string, string>} */
  function read() {
    try {
      return new Map(JSON.parse(localStorage.getItem(key)));
    } catch {
      // the browser stores nothing, which saving reports
      return new Map();
    }
  }

  /** @param {(views: Map<string, string>) => void} change */
  function write(change) {
    const views = read();
    change(views);
    localStorage.setItem(key, JSON.stringify([...views]));
    show();
  }

  function ask() {
    const name = h('input', { type: 'text', required: true, maxlength: '80', autocomplete: 'off', name: 'name' });
    dialog('Save this view', formOf(async () => {
      write((views) => views.set(name.value, String(current())));
      announce(`Saved ${name.value}.`);
    }, [field('Name', name, 'Only this browser keeps it. To share the view, copy the address of the page.')], h('button', { class: 'main' }, 'Save')));
  }

  function show() {
    element.replaceChildren(...[...read()].map(([name, view]) => h('span', { class: 'tag' }, h('a', { href: addressOf(topic, view) }, name),
      h('button', { type: 'button', class: 'link', 'aria-label': `Forget the view ${name}`, onclick: () => write((views) => views.delete(name)) }, '×'))), save);
  }

  show();
  return element;
}
