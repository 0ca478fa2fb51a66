// SPDX-License-Identifier: Apache-2.0
import { address, mayFollow } from './address.js';
import { parse } from './decoding.js';
import { SluiceError } from './error.js';
import { GRANT_ATTEMPTS, newGrant } from './grant.js';
import { call } from './request.js';
/** @import { Nodes, SubscribeOptions } from '../resources/io/sluice/http/web/sluice.js' */

// an idle subscription is told so every 20 s
const SILENCE_MS = 45_000;
const OPEN_MS = 10_000;
// the server closed for something that this side would only send again
const REFUSED = new Set([1002, 1003, 1007, 1008, 1009]);
const RETRIABLE = new Set([
  'LEADER_NOT_AVAILABLE', 'COORDINATOR_NOT_AVAILABLE', 'NOT_SERVED_HERE', 'READ_FAILED', 'TOO_MANY_SUBSCRIPTIONS',
  'INTERNAL_ERROR', 'ENDED', 'GRANT_CHANGED', 'SNAPSHOT_EXPIRED',
]);

/**
 * @typedef {object} LinkOwner
 * @property {() => void} opened
 * @property {(frame: any) => void} frame
 * @property {() => void} dropped called for each connection that ends
 * @property {(error: Error) => void} failed called when the link gives up
 * @property {() => void} aborted called when the option `signal` is aborted while the link is open
 */

/** The connection of a subscription, queue or query: one WebSocket after another, with login, back-off and failover. */
export class Link {
  #options; #owner; #urls; #Socket; #socket; #timer; #attempts = 0; #closed = new AbortController();
  #refusedGrants = 0; #renewing = false; #expired = false;
  // A path is a prefix, or the socket's own: both readings are tried until one opens.
  #readings = new Map(); #secondReading = false;

  /**
   * @param {Nodes} url
   * @param {Omit<SubscribeOptions, 'onSubscribed'>} options
   * @param {LinkOwner} owner
   */
  constructor(url, options, owner) {
    this.#options = { ...options };
    this.#owner = owner;
    this.#urls = [url].flat().map((one) => {
      const [prefixed, exact] = [address(one, 'ws', '/v1/subscribe'), address(one, 'ws')];
      if (prefixed !== exact && new URL(exact).pathname !== '/') {
        this.#readings.set(prefixed, exact).set(exact, prefixed);
      }
      return prefixed;
    });
    this.#Socket = /** @type {typeof WebSocket} */ (options.WebSocket) ?? globalThis.WebSocket;
    if (!this.#Socket) throw new TypeError('no WebSocket here: give one as the option WebSocket');
  }

  open() {
    const { signal } = this.#options;
    if (signal?.aborted) this.#owner.aborted();
    else {
      signal?.addEventListener('abort', this.#owner.aborted);
      this.#connect();
    }
  }

  get #over() {
    return this.#closed.signal.aborted;
  }

  async #connect() {
    const [url] = this.#urls;
    const { grant, credentials } = this.#options;
    let socket, ticket, opened;
    try {
      ticket = await (grant || this.#options.ticket || credentials ? this.#ticket(url) : undefined);
    } catch (cause) {
      if (this.#over) return;
      const error = grant ? cause : new SluiceError('NO_TICKET', cause.message);
      if (cause instanceof SluiceError && ['UNAUTHORIZED', 'FORBIDDEN'].includes(cause.code)) this.#owner.failed(cause);
      else this.#retry(error);
      if (grant || !this.#secondReading) this.tell(error);
      return;
    }
    if (this.#over) return;
    try {
      socket = new this.#Socket(url, ['sluice.v1.json'].concat(ticket ? 'sluice.ticket.' + ticket : []));
    } catch (error) {
      this.#owner.failed(error);
      return;
    }
    this.#socket = socket;
    this.#expectLife(OPEN_MS);
    const mine = (handle) => (event) => { if (this.#socket === socket) handle(event); };
    socket.onopen = mine(() => {
      opened = true;
      this.#refusedGrants = 0;
      this.#readings.delete(url);
      this.#secondReading = false;
      this.#expectLife();
      this.#owner.opened();
    });
    socket.onmessage = mine((event) => this.#onFrame(parse(event.data, [this.#options.key, this.#options.value])));
    // some implementations report only one of the two if there is no server
    socket.onclose = socket.onerror = mine(({ code, reason }) => {
      if (REFUSED.has(code)) this.#owner.failed(new SluiceError('PROTOCOL_ERROR', reason));
      else if (grant && !opened) this.#checkGrant(url, ticket);
      else this.#retry();
    });
  }

  /** @param {object} frame */
  send(frame) {
    if (this.#socket?.readyState === 1) this.#socket.send(JSON.stringify(frame));
  }

  /**
   * @param {SluiceError} error
   * @param {boolean} fatal
   * @param {boolean} running
   */
  error(error, fatal, running, retriable = RETRIABLE.has(error.code)) {
    if (fatal && retriable) this.#retry(error);
    else if (fatal || !running) this.#owner.failed(error);
    this.tell(error);
  }

  /** @param {SluiceError} error */
  tell(error) {
    if (!this.#over) this.#options.onError?.(error);
  }

  close() {
    if (this.#over) return;
    this.#closed.abort();
    this.#options.signal?.removeEventListener('abort', this.#owner.aborted);
    this.#drop();
  }

  #onFrame(frame) {
    const { type, code, message } = frame;
    this.#expectLife();
    // A snapshot that fails halfway costs the node much, so the delay must keep growing.
    const success = this.#options.from === 'snapshot' ? 'caught_up' : 'subscribed';
    if (type === success || type === 'columns') this.#attempts = 0;
    if (type === 'expiring' && this.#options.grant) {
      this.#expired = !frame.in;
      this.#renewGrant();
    } else if (type === 'expiring') {
      // if this fails, the node repeats its warning
      this.#ticket(this.#urls[0]).then(
        (ticket) => ticket && this.send({ type: 'authenticate', ticket }),
        (cause) => this.tell(new SluiceError('NO_TICKET', cause.message)));
    } else if (code === 'UNAUTHORIZED' && !frame.fatal) this.#notRenewed(new SluiceError(code, message));
    else if (type !== 'bye') this.#owner.frame(frame);
    else if (frame.reconnect) this.#retry(undefined, frame.to?.filter((url) => mayFollow(this.#urls[0], url)));
    else this.#owner.failed(new SluiceError('BYE', frame.reason));
  }

  async #renewGrant() {
    if (this.#renewing) return;
    this.#renewing = true;
    const socket = this.#socket;
    const result = await newGrant(this.#options.grant, this.#closed.signal).catch((error) => error);
    this.#renewing = false;
    if (this.#socket !== socket) return;
    if (!(result instanceof SluiceError)) this.send({ type: 'authenticate', ticket: result });
    else if (result.code === 'NO_GRANT') this.#notRenewed(result);
    else this.#owner.failed(result);
  }

  /** The node repeats its warning. But a socket whose grant has expired gets no records, and must not look alive. */
  #notRenewed(error) {
    if (this.#expired) this.#retry(error);
    this.tell(error);
  }

  /** A page cannot see the status of a failed handshake, so it asks again with a plain request. */
  async #checkGrant(url, token) {
    this.#drop();
    const request = { method: 'GET', signal: this.#deadline() };
    const error = await call(this.#options.fetch ?? globalThis.fetch, url, '/v1/subscribe', {}, { token }, request)
      .catch((cause) => cause);
    if (error?.code === 'UNAUTHORIZED') this.error(error, true, false, ++this.#refusedGrants < GRANT_ATTEMPTS);
    else this.#retry();
  }

  /** Without `ticket` and `credentials`, the page's cookie identifies the user. */
  async #ticket(url) {
    const { grant, ticket, credentials, fetch = globalThis.fetch } = this.#options;
    if (grant) return newGrant(grant, this.#closed.signal);
    if (ticket) return ticket(url);
    const node = new URL(url);
    if (!node.pathname.endsWith('/v1/subscribe')) node.pathname = '/';
    return (await call(fetch, node, '/v1/tickets', {}, credentials, { signal: this.#deadline() })).ticket;
  }

  #deadline() {
    return AbortSignal.any([this.#closed.signal, AbortSignal.timeout(OPEN_MS)]);
  }

  /** `urls`: the nodes to try first; at once, unless the client was just redirected. */
  #retry(error, urls) {
    this.#drop();
    if (this.#over) return;
    const other = this.#readings.get(this.#urls[0]);
    this.#urls[0] = other ?? this.#urls[0];
    this.#secondReading = Boolean(other) && !this.#secondReading;
    if (this.#secondReading) {
      // the two readings count as one attempt
      this.#timer = setTimeout(() => this.#connect());
      return;
    }
    const lost = new SluiceError('CONNECTION_LOST', `no connection to ${this.#urls[0]}`);
    if (this.#attempts >= (this.#options.retries ?? Infinity)) {
      this.#owner.failed(error ?? lost);
      return;
    }
    // the first failure is not reported, because the next attempt usually succeeds
    if (this.#attempts && !error && !urls) this.tell(lost);
    // The listener may have closed the link.
    if (this.#over) return;
    if (urls?.length) this.#urls = [...new Set([...urls, ...this.#urls])];
    else this.#urls.push(this.#urls.shift());
    const backoff = Math.min(10_000, 100 * 2 ** Math.min(this.#attempts, 10));
    const wait = urls?.length && !this.#attempts ? 0 : backoff * (0.5 + Math.random() / 2);
    this.#attempts++;
    this.#timer = setTimeout(() => this.#connect(), wait);
  }

  /** A connection that is silent for this long counts as lost. */
  #expectLife(ms = this.#options.silence ?? SILENCE_MS) {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#retry(), ms);
  }

  #drop() {
    const socket = this.#socket;
    this.#socket = undefined;
    clearTimeout(this.#timer);
    if (socket && socket.readyState < 2) socket.close();
    this.#owner.dropped();
  }
}
