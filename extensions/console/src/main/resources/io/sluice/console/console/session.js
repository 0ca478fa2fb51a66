// SPDX-License-Identifier: Apache-2.0
/** Who is logged in: the login page, the name in the header, and the warning about open ports. */
import { call } from './api.js';
import { announce, field, h, mark, renew, say } from './dom.js';
import { problemLine } from './forms.js';
import { samples } from './samples.js';

const login = document.getElementById('login');
const user = document.getElementById('user');
const banner = document.getElementById('exposure');
/** Whose data the page holds; null if it was opened without a login. @type {string | null | undefined} */
let owner;

export const isLoggedOut = () => !login.hidden;

/** Shows the result of the last update. The current page is only hidden, so the same user finds it unchanged after logging in again. */
export function showSession() {
  const { session, problem } = samples;
  if (problem?.status === 401) {
    owner ??= null;
    if (login.hidden) showLogin(problem.methods ?? ['basic']);
  } else if (session && owner !== undefined && owner !== session.principal) {
    location.reload();
  } else if (session && !problem) {
    owner = session.principal;
    login.hidden = true;
    login.replaceChildren();
    user.hidden = !session.authenticated;
    renew(user, [{ name: session.principal.replace(/^User:/, ''), ends: session.expires !== null }], account);
    showExposure(session.exposure);
  }
  mark(document.body, 'data-logged-out', isLoggedOut());
}

/** A login by certificate has no end, and only the browser can drop it. @param {{ name: string, ends: boolean }} who */
function account({ name, ends }) {
  const logOut = () => call('DELETE', 'v1/session').then(() => location.reload(),
    (error) => (error.status === 401 ? location.reload() : announce(`The log-out has failed. ${error.message}`, 'bad')));
  return h('p', null, h('span', { title: name }, name), ends && h('button', { type: 'button', class: 'link', onclick: logOut }, 'Log out'));
}

/** @param {{ level: string, addresses: string[] }} [exposure] */
function showExposure(exposure) {
  banner.hidden = !exposure;
  mark(banner, 'data-level', exposure?.level);
  renew(banner, exposure ? [exposure] : [], ({ level, addresses }) => h('p', null,
    h('strong', null, level === 'public' ? 'This node is open on a public address.' : 'This node is open to the network.'),
    ` No login is needed at ${addresses.join(', ')}. Secure it with `, h('code', null, 'sluice security init'), ', or set ', h('code', null, 'sluice.security.open'), ' if this is intended.'));
}

/** @param {string[]} methods that the node accepts */
function showLogin(methods) {
  document.querySelectorAll('dialog').forEach((box) => box.close());
  login.hidden = false;
  login.replaceChildren(h('h1', null, 'Log in'), h('p', { class: 'note' }, owner ? 'Your session has ended. Log in again to continue.' : 'Use the same credentials as your Kafka clients.'),
    methods.includes('basic') || methods.includes('bearer') ? loginForm(methods) : h('p', { class: 'info' }, 'This node accepts only client certificates. Install yours in the browser and reload the page.'));
  login.querySelector('input')?.focus();
}

/** @param {string[]} methods */
function loginForm(methods) {
  const problem = problemLine();
  const fields = h('div', { class: 'form' });
  const submit = h('button', { class: 'main' }, 'Log in');
  const other = h('button', { type: 'button', class: 'link', hidden: !methods.includes('basic') || !methods.includes('bearer') });

  function choose(/** @type {boolean} */ token) {
    const secret = (/** @type {string} */ name, /** @type {string} */ autocomplete) => h('input', { type: 'password', name, autocomplete, required: true });
    fields.replaceChildren(...(token ? [field('Token', secret('token', 'off'))] : [
      field('User', h('input', { type: 'text', name: 'user', autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false', required: true })),
      field('Password', secret('password', 'current-password'))]));
    say(other, token ? 'Use a password' : 'Use a token').onclick = () => choose(!token);
    fields.querySelector('input').focus();
  }

  async function onsubmit(/** @type {Event} */ event) {
    event.preventDefault();
    submit.disabled = true;
    try {
      await call('POST', 'v1/session', Object.fromEntries([...fields.querySelectorAll('input')].map((input) => [input.name, input.value])));
      problem.tell(null);
      await samples.look();
    } catch (error) {
      problem.tell(error.message);
      fields.querySelector('[type=password]').select();
    }
    submit.disabled = false;
  }

  choose(!methods.includes('basic'));
  return h('form', { class: 'form', onsubmit }, fields, problem.element, h('div', { class: 'line' }, submit, other));
}
