// SPDX-License-Identifier: Apache-2.0
/** REST, as docs/reference/http.md describes it. Paths are relative to the page, because a proxy may serve the node under a prefix. */

/** A request that was refused or not answered; the message is a sentence for people. */
export class Refused extends Error {
  /** @param {number} status @param {string} kind @param {string} message @param {any} [problem] the whole answer */
  constructor(status, kind, message, problem) {
    super(message);
    this.status = status;
    this.kind = kind;
    /** How to log in, with status 401. @type {string[] | undefined} */
    this.methods = problem?.methods;
    /** The first offset of the log, with status 416. @type {number | undefined} */
    this.start = problem?.start;
    /** The place of a mistake in SQL. @type {number | undefined} */
    this.line = problem?.line;
    /** @type {number | undefined} */
    this.column = problem?.column;
  }
}

const PATIENCE_MS = 30_000;
/** For questions, which can be asked again. */
const SHORT_PATIENCE_MS = 15_000;

/** A body that is a string is JSON already. */
export async function call(method, path, body, patienceMs = method === 'GET' ? SHORT_PATIENCE_MS : PATIENCE_MS) {
  let response;
  try {
    response = await fetch(path, {
      method,
      headers: body === undefined ? {} : { 'content-type': 'application/json' },
      body: typeof body === 'string' ? body : JSON.stringify(body),
      signal: AbortSignal.timeout(patienceMs),
    });
  } catch (error) {
    throw new Refused(0, 'no-answer', error.name === 'TimeoutError' ? 'The node did not answer in time.' : 'The node does not answer.');
  }
  const answer = await response.json().catch(() => null);
  if (response.ok) {
    // A redirect can turn a change into a GET, and a proxy may answer with its login page.
    if ((answer !== null || response.status !== 200) && (method === 'GET' || !response.redirected)) return answer;
    throw new Refused(0, 'no-answer', 'The answer did not come from Sluice. If a proxy asks you to log in, reload the page.');
  }
  const kind = String(answer?.type ?? '').replace('urn:sluice:problem:', '');
  // the errors of Kafka Connect and the schema registry have a message instead of a detail
  throw new Refused(response.status, kind, answer?.detail ?? answer?.message ?? `The node answered ${response.status} ${response.statusText}.`, answer);
}

export const get = (path) => call('GET', path);

/** The path of a topic's resource. */
export const topicPath = (name, rest = '') => `v1/topics/${encodeURIComponent(name)}${rest}`;

/** The path of a group's resource. */
export const groupPath = (name, rest = '') => `v1/groups/${segment(name, 'groups')}${rest}`;

/** The path of a queue's resource. */
export const queuePath = (name, rest = '') => `v1/queues/${segment(name, 'groups')}${rest}`;

/** Browsers resolve `.` and `..` in a path, even if they are escaped, so the request would go to another resource. @param {string} name @param {string} command */
export function segment(name, command) {
  if (name === '.' || name === '..') throw new Error(`A browser can't put the name "${name}" into an address. Use the command line for it: see "sluice ${command} --help".`);
  return encodeURIComponent(name);
}

/** Empty parameters are left out. @param {string} path @param {Record<string, any>} query */
export function withQuery(path, query) {
  const text = String(new URLSearchParams(Object.entries(query).filter(([, value]) => value)));
  return text ? `${path}?${text}` : path;
}

/** The path of a list with details. @param {'topics' | 'groups'} kind @param {Record<string, any>} query */
export const listPath = (kind, query) => withQuery(`v1/${kind}`, { details: 'true', ...query });

/** All pages of a list, as one. @param {'topics' | 'groups'} kind @param {string} path */
export async function allPages(kind, path) {
  const all = await get(path);
  while (all.next) {
    const page = await get(`${path}&after=${encodeURIComponent(all.next)}`);
    all[kind].push(...page[kind]);
    all.next = page.next;
  }
  return all;
}

export const QUERY_PREFIX = '_sluice_sql_';

/** The rule of `InternalTopics.isShownAsInternal`, for routes that don't apply it. @param {string} topic */
export const isInternal = (topic) => topic.startsWith('__') || topic.startsWith(QUERY_PREFIX) || topic === '_schemas';

/** A page of topics without the internal ones. Pages that have no others are skipped. @param {string} path */
export async function userTopics(path) {
  const page = await get(path);
  const topics = page.topics.filter((/** @type {any} */ { name }) => !isInternal(name));
  if (topics.length || !page.next) return { topics, next: page.next };
  const [route, query] = path.split('?');
  return userTopics(withQuery(route, { ...Object.fromEntries(new URLSearchParams(query)), after: page.next }));
}

/** The console of a node of `/v1/nodes`. */
export const consoleOf = (node) => `${node.https ? 'https' : 'http'}://${node.http}/`;
