// SPDX-License-Identifier: Apache-2.0
/** Forms in dialogs. */
import { dialog, field, h, say } from './dom.js';
import { goFrom } from './navigation.js';
import { samples } from './samples.js';

/** `go` opens another page if the dialog is still open. @typedef {(go: (hash: string) => void) => Promise<unknown>} Work */

/** A message about what went wrong, hidden until there is one. */
export function problemLine() {
  const element = h('p', { class: 'problem', role: 'alert', hidden: true });
  return {
    element,
    /** @param {string | null} text null takes it away */
    tell(text) {
      element.hidden = text === null;
      say(element, text ?? '');
    },
  };
}

/** Says why a request of `samples` has failed, unless the whole page already says that the node does not answer. */
export function failureLine() {
  const element = h('p', { class: 'info', hidden: true });
  return {
    element,
    /** @param {Error} [error] */
    tell(error) {
      say(element, error?.message ?? '').hidden = !error || Boolean(samples.problem);
    },
  };
}

/**
 * A form that closes its dialog when its work is done, and shows what went wrong otherwise.
 * @param {Work} work
 * @param {HTMLElement[]} children
 * @param {HTMLButtonElement} button
 */
export function formOf(work, children, button) {
  const problem = problemLine();
  const close = (/** @type {Event} */ event) => /** @type {HTMLElement} */ (event.target).closest('dialog')?.close();
  return h('form', {
    class: 'form',
    async onsubmit(/** @type {Event} */ event) {
      event.preventDefault();
      if (button.disabled) return;
      button.disabled = true;
      try {
        await work((hash) => goFrom(button, hash));
        close(event);
      } catch (error) {
        problem.tell(error.message);
      }
      button.disabled = false;
    },
  }, children, problem.element, h('div', { class: 'line' }, button, h('button', { type: 'button', onclick: close }, 'Cancel')));
}

/** A dialog for a change that takes one click to confirm. @param {string} title @param {string} action @param {string} consequence @param {Work} work */
export const asked = (title, action, consequence, work) => dialog(title, formOf(work, [h('p', { class: 'named' }, consequence)], h('button', { class: 'danger' }, action)));

/** The buttons of a row, made once. Each gets the item that the row shows when it is pressed. @param {Element | null} before @param {Record<string, (item: any) => void>} actions by text */
export const rowButtons = (before, actions) => before ?? h('div', { class: 'buttons' }, Object.entries(actions).map(([text, act]) =>
  h('button', { type: 'button', onclick: (/** @type {any} */ event) => act(event.target.closest('tr').item) }, text)));

/**
 * A dialog for what can't be undone: the name has to be typed.
 * @param {string} title
 * @param {string} name to be typed
 * @param {string} action what the button says
 * @param {HTMLElement[]} children what is lost
 * @param {Work} work
 */
export function confirmed(title, name, action, children, work) {
  const button = h('button', { class: 'danger', disabled: true }, action);
  const typed = h('input', { type: 'text', spellcheck: 'false', autocomplete: 'off', name: 'confirmation', oninput: () => (button.disabled = typed.value !== name) });
  const box = dialog(title, formOf(work, [...children, field(`Type "${name}" to confirm`, typed)], button));
  typed.focus();
  return box;
}
