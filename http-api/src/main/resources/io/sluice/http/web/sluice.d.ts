// SPDX-License-Identifier: Apache-2.0

/** The next offset of each partition: topic, partition, offset. */
export type Positions = Record<string, Record<string, number>>;

export type Encoding = 'utf8' | 'base64' | 'json' | 'schema';

export type From =
  | 'earliest'
  | 'latest'
  /** The latest record of each key, and then the changes. */
  | 'snapshot'
  /** Milliseconds since the epoch. */
  | { timestamp: number }
  /** With `ids` a topic that was made again since is read from its start. */
  | { offsets: Positions; ids?: Record<string, string>; otherwise?: 'earliest' | 'latest' }
  /** As a member of a consumer group; `otherwise` is for partitions without an offset. With `auto` the server commits what it has sent, now and then. */
  | { group: string; otherwise?: 'earliest' | 'latest'; commit?: 'client' | 'auto' };

/**
 * A key or a value is a string with `utf8` (the default), a `Uint8Array` with `base64`, and any JSON with `json` and `schema`. Bytes that are not valid UTF-8, or not valid JSON, are
 * a `Uint8Array` whatever the type says: for topics that may have both use `subscribe<string | Uint8Array>`. In JSON, a number that would lose digits is a string.
 */
export interface SluiceRecord<V = string, K = string> {
  topic: string;
  partition: number;
  offset: number;
  /** Milliseconds since the epoch; undefined if it is not among the fields. */
  timestamp?: number;
  key: K | null;
  /** Null for a tombstone. */
  value: V | null;
  /** With `from: 'snapshot'`: the key was deleted, or has left the filter. If that happened without a connection, `offset` is -1. */
  removed?: true;
  /** With the encoding `schema`: the id of the schema that decoded it. */
  keySchema?: number;
  valueSchema?: number;
  /** With the encoding `schema`: why it was not decoded, and is a `Uint8Array`. */
  keyError?: string;
  valueError?: string;
  headers: [name: string, value: string | Uint8Array | null][];
}

/** Text without tombstones, which is the default. Where a topic has tombstones, name the type: the values of `subscribe<string>(...)` are `string | null`. */
export interface TextRecord extends SluiceRecord {
  value: string;
}

/** Offsets `[from, to)` were not delivered. */
export interface Gap {
  topic: string;
  partition: number;
  from: number;
  to: number;
  reason: 'dropped' | 'deleted';
}

/** A password, or an OAuth token. A function is called whenever the token is needed, so it can return a fresh one. */
export type Credentials = { user: string; password: string } | { token: string | (() => string | Promise<string>) };

/**
 * Fetches a new grant from your server (docs/reference/grants.md). If it fails, it is called again (`NO_GRANT`).
 * Return null if the user gets no more grants: the stream or request then ends with `UNAUTHORIZED`.
 */
export type GrantSource = () => string | null | Promise<string | null>;

export interface SubscribeOptions {
  topic?: string;
  topics?: (string | { topic: string; partitions?: number[] })[];
  /** `latest` if it is not given. */
  from?: From;
  /** An expression of the filter language. */
  filter?: string;
  fields?: ('key' | 'value' | 'headers' | 'timestamp')[];
  policy?: 'pause' | 'drop' | 'close';
  key?: Encoding;
  value?: Encoding;
  isolation?: 'read_committed' | 'read_uncommitted';
  /** End after this many records. */
  limit?: number;
  /** What may be on its way or wait here: 1000 records, 1 MiB. */
  window?: { records?: number; bytes?: number };
  /** With a snapshot: a reader that falls behind gets only the latest value of each key. */
  conflate?: boolean;
  /** The loop has processed all records that existed when it subscribed. Called once for each connection. */
  onCaughtUp?: (positions: Positions) => void;
  /** Without it, records that were deleted before they were read end the loop with `RECORDS_DELETED`. */
  onGap?: (gap: Gap) => void;
  /** It runs, again after each lost connection; or the group has given it these partitions in place of those that it had. In order with the records. */
  onSubscribed?: (positions: Positions) => void;
  /**
   * Errors after which the subscription goes on: commits that were refused, and what passes, before it is tried again: no leader just now, for one, no connection for the
   * second time in a row (`CONNECTION_LOST`; a page does not learn why), or `ticket` or `grant` has failed (`NO_TICKET`, `NO_GRANT`).
   */
  onError?: (error: SluiceError) => void;
  /** Attempts to connect in a row before it gives up: no end if it is not given. */
  retries?: number;
  /** After so many milliseconds without a word a connection is lost: 45,000; an idle one says something every 20,000 (`sluice.websocket.keepalive.ms`). */
  silence?: number;
  /** The client exchanges them for tickets. If the node refuses them, the subscription ends with `UNAUTHORIZED`. */
  credentials?: Credentials;
  /** Used to request tickets. */
  fetch?: typeof fetch;
  /** Instead of `credentials`: called for a new ticket before each connection, and before the session expires. `url` is the WebSocket's. */
  ticket?: (url: string) => string | undefined | Promise<string | undefined>;
  /** Instead of `credentials`: called before each connection, and before the grant expires. */
  grant?: GrantSource;
  /** Ends the subscription when it is aborted. */
  signal?: AbortSignal;
  /** A class to use instead of the global `WebSocket`, such as that of the package `ws`. */
  WebSocket?: unknown;
}

export interface Subscription<V = string, K = string, R = SluiceRecord<V, K>> extends AsyncIterableIterator<R> {
  /** After the last record that was taken. */
  readonly positions: Positions;
  /** By topic: to be kept with the positions. */
  readonly ids?: Record<string, string>;
  /**
   * Of a group: what was taken since the last time is done with; or these positions. Resolves when the group has them. Rejects if the group refuses
   * (`COMMIT_REFUSED`), or there is no connection, or it is lost before the answer (`CONNECTION_LOST`): what is not committed comes again. Need not be awaited: `onError` is
   * told too.
   */
  commit(positions?: Positions): Promise<void>;
  close(): void;
}

export type Nodes = string | URL | (string | URL)[];

/** `url` may be a list of nodes: where one is gone, the next is tried. */
export function subscribe(url: Nodes, options: SubscribeOptions & { from: 'snapshot'; key?: 'utf8'; value?: 'utf8' }): Subscription;
export function subscribe(url: Nodes, options: SubscribeOptions & { key?: 'utf8'; value?: 'utf8' }): Subscription<string, string, TextRecord>;
export function subscribe<V = any, K = string>(url: Nodes, options: SubscribeOptions & { value: 'json' | 'schema' }): Subscription<V, K>;
export function subscribe<V = Uint8Array, K = string>(url: Nodes, options: SubscribeOptions & { value: 'base64' }): Subscription<V, K>;
export function subscribe<V = string, K = string>(url: Nodes, options: SubscribeOptions): Subscription<V, K>;

export type TableOptions = Omit<SubscribeOptions, 'from' | 'fields' | 'limit' | 'policy' | 'onGap'>;

export interface TableState<V = string, K = string> {
  /** Never half-loaded: empty at first, and the last whole state unless `live`. A key that is bytes becomes base64, and an object or array becomes JSON text. */
  readonly rows: ReadonlyMap<K, V>;
  readonly status: 'loading' | 'live' | 'reconnecting' | 'failed';
  /** Why it has failed. */
  readonly error?: SluiceError;
}

/** The functions need no `this`: `useSyncExternalStore(orders.subscribe, orders.getSnapshot)`. */
export interface Table<V = string, K = string> {
  /** The table is connected while it has listeners. Returns the function that removes this one. */
  subscribe: (listener: () => void) => () => void;
  /** The same object until something changes. */
  getSnapshot: () => TableState<V, K>;
  /** Always the first state, for rendering on a server and hydration. */
  getServerSnapshot: () => TableState<V, K>;
  /** Removes all listeners and disconnects. */
  close: () => void;
}

/** The latest value of each key, kept up to date across reconnects. */
export function table<V = any, K = string>(url: Nodes, options: TableOptions & { value: 'json' | 'schema' }): Table<V, K>;
export function table<V = Uint8Array, K = string>(url: Nodes, options: TableOptions & { value: 'base64' }): Table<V, K>;
export function table<V = string, K = string>(url: Nodes, options: TableOptions): Table<V, K>;

export interface QueueOptions extends Omit<SubscribeOptions, 'topics' | 'from' | 'filter' | 'policy' | 'isolation' | 'window' | 'onGap' | 'onSubscribed' | 'onCaughtUp' | 'conflate' | 'grant'> {
  /** The share group. */
  group: string;
  topics?: string[];
  /** With `auto`, the node accepts each record when it sends it. The default is `client`. */
  ack?: 'client' | 'auto';
  /** The most records that this worker holds without having settled them. The default is 1. */
  window?: { records?: number };
  /** The worker has joined the queue; called again after each lost connection. */
  onSubscribed?: () => void;
}

/**
 * A record that is locked for this worker. The promises resolve when the node has confirmed the change. They reject with `ACK_REFUSED` if the lock was lost, and with
 * `CONNECTION_LOST` if the outcome is unknown. They need not be awaited: `onError` is called too.
 */
export interface Delivery<V = string, K = string> extends SluiceRecord<V, K> {
  /** How often the record has been delivered; 1 the first time. */
  count: number;
  /** The duration of the lock in milliseconds. */
  lock: number;
  /** The record was processed. */
  accept(): Promise<void>;
  /**
   * Returns the record to the queue for another attempt. It waits for `delay` milliseconds, or else for the backoff of
   * the group. A delay above `sluice.share.delay.max.ms` is refused, and the record stays locked.
   */
  release(options?: { delay?: number }): Promise<void>;
  /** The record cannot be processed. It goes to the group's dead-letter topic, if there is one. */
  reject(): Promise<void>;
  /** Restarts the lock. */
  renew(): Promise<void>;
}

export interface Queue<V = string, K = string> extends AsyncIterableIterator<Delivery<V, K>> {
  /** Releases the records that are not settled. */
  close(): void;
}

/** A work queue: each record goes to one worker of the group (docs/guides/queues.md). */
export function queue<V = any, K = string>(url: Nodes, options: QueueOptions & { value: 'json' | 'schema' }): Queue<V, K>;
export function queue<V = Uint8Array, K = string>(url: Nodes, options: QueueOptions & { value: 'base64' }): Queue<V, K>;
export function queue<V = string, K = string>(url: Nodes, options: QueueOptions): Queue<V, K>;

export interface Column {
  name: string;
  /** As in SQL: `DECIMAL(10, 2)`. */
  type: string;
  key: boolean;
}

export interface QueryOptions extends Pick<SubscribeOptions, 'window' | 'onError' | 'retries' | 'silence' | 'credentials' | 'fetch' | 'ticket' | 'grant' | 'signal' | 'WebSocket'> {
  /** As with `SET`: `{ 'auto.offset.reset': 'earliest' }`. */
  settings?: Record<string, string | number | boolean>;
  /** As with `DEFINE`. They become part of the text, so pass users' input as parameters instead. */
  variables?: Record<string, string>;
  /** Called once, before the first row. In a table, a row replaces the earlier one with the same `key`. */
  onColumns?: (columns: Column[], isTable: boolean, warnings: string[]) => void;
}

export interface QueryRow<R = Record<string, any>> {
  /** The values by column name. Decimals and integers beyond 2^53 are strings, times are ISO text, and bytes are base64. */
  row: R;
  /** Identifies a row of a live table. */
  key?: string;
  /** The row with this key has left the table. */
  deleted?: true;
}

export interface Query<R = Record<string, any>> extends AsyncIterableIterator<QueryRow<R>> {
  close(): void;
}

/** A live query or a lookup (docs/reference/sql-queries.md). `parameters` has the value of each `:name` in the text. */
export function query<R = Record<string, any>>(url: Nodes, sql: string, parameters?: Record<string, unknown>, options?: QueryOptions): Query<R>;
/** The query that the grant contains. */
export function query<R = Record<string, any>>(url: Nodes, options: Omit<QueryOptions, 'settings' | 'variables'> & { grant: GrantSource }): Query<R>;

export class SluiceError extends Error {
  constructor(code: string, message: string);
  readonly code: string;
  /** The place of a mistake in a query. Both count from 1. */
  readonly line?: number;
  readonly column?: number;
}

/** As `POST /v1/topics/{topic}/records` takes them (docs/reference/http.md). */
export interface NewRecord {
  key?: unknown;
  keyBase64?: string;
  value?: unknown;
  valueBase64?: string;
  /** With `query: { value: 'schema' }`, or `key`: the id of the schema. The default is the subject's latest version. */
  keySchema?: number;
  valueSchema?: number;
  headers?: Record<string, string> | { key: string; value: string | null }[];
  partition?: number;
  /** Milliseconds since the epoch. */
  timestamp?: number;
}

export interface ProduceOptions {
  credentials?: Credentials;
  /** Instead of `credentials`: called for each request, and again after a 401. */
  grant?: GrantSource;
  /** Parameters of the request. */
  query?: Record<string, string>;
  headers?: Record<string, string>;
  fetch?: typeof fetch;
  signal?: AbortSignal;
}

/** Where each record is, in the order of the request. Some parameters change the answer: `acks`, `results` (docs/reference/http.md). */
export interface Produced {
  results: { partition: number; offset?: number; duplicate?: boolean }[];
}

export function produce<R = Produced>(url: string | URL, topic: string, records: NewRecord[], options?: ProduceOptions): Promise<R>;

/** Where a named producer continues in a topic (docs/reference/websocket.md). */
export interface ProducerPosition {
  /** The number after the highest one that is written. */
  next: number;
  /** Every record that was sent with a lower number is written. */
  resend: number;
}

export interface PositionOptions extends Omit<ProduceOptions, 'query'> {
  /** A number that the producer is known to have reached. The answer is never lower. The default is 0. */
  from?: number;
}

export function position(url: string | URL, topic: string, producer: string, options?: PositionOptions): Promise<ProducerPosition>;
