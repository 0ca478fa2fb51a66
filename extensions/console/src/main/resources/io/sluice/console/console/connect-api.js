// SPDX-License-Identifier: Apache-2.0
/** Kafka Connect's own REST API. Each of these requests starts the node's worker if it does not run. */
import { call } from './api.js';
import { h, say } from './dom.js';

/** The node waits 30 seconds for its worker, and the worker 90 for a plugin. */
const PATIENCE_MS = 130_000;
const RETRY_MS = 2_000;
/** A running worker answers sooner, and then nothing needs to be said. */
const SLOW_MS = 700;

/** @typedef {Record<string, string>} Config */

/** @param {string} method @param {string} path @param {object} [body] */
export const connect = (method, path, body) => call(method, `connect/${path}`, body, PATIENCE_MS);

/** @param {string} name */
export const connectorPath = (name, rest = '') => `connectors/${encodeURIComponent(name)}${rest}`;

/** @param {number} ms */
export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** The last part of a class name. @param {string} name */
export const pluginName = (name) => name.slice(name.lastIndexOf('.') + 1);

/** Sends the requests of a page that change nothing. It repeats them while the worker is down, and says what the page waits for. */
export class Worker {
  element = h('p', { class: 'info waiting', role: 'status', hidden: true });
  #closed = false;

  /** @param {string} path */
  get(path) {
    return this.#ask('Waiting for the Connect worker. It takes some seconds to start.', 'GET', path);
  }

  /** @param {Config} config @returns {Promise<import('./connector-fields.js').Validation>} */
  validate(config) {
    return this.#ask('The plugin is checking the settings.', 'PUT', `connector-plugins/${encodeURIComponent(config['connector.class'])}/config/validate`, config);
  }

  close() {
    this.#closed = true;
  }

  /** @param {string} waiting @param {string} method @param {string} path @param {Config} [body] */
  async #ask(waiting, method, path, body) {
    const slow = setTimeout(() => (say(this.element, waiting).hidden = false), SLOW_MS);
    try {
      for (;;) {
        try {
          return await connect(method, path, body);
        } catch (error) {
          // 409: the workers are rebalancing
          if (![409, 503, method === 'PUT' && 504].includes(error.status) || this.#closed) throw error;
          clearTimeout(slow);
          say(this.element, `${error.message} This page continues by itself.`).hidden = false;
          await pause(RETRY_MS);
          if (this.#closed) throw error;
        }
      }
    } finally {
      clearTimeout(slow);
      this.element.hidden = true;
    }
  }
}
