// SPDX-License-Identifier: Apache-2.0
/** The page SQL. The console loads this file, and with it all the others, when the page is first opened. */
import { h, mark, renew } from './dom.js';
import { failureLine, problemLine } from './forms.js';
import { may, notFound } from './rights.js';
import { samples } from './samples.js';
import { Editor } from './sql-editor.js';
import { queryTable } from './sql-queries.js';
import { run, session } from './sql-run.js';
import { createStream } from './sql-stream.js';
import { examplesOf, indexOf, quoted, statements } from './sql-text.js';

await new Promise((onload, onerror) => document.head.append(h('link', { rel: 'stylesheet', href: 'console/sql.css', onload, onerror })));

/** @typedef {import('./sql-text.js').Source} Source */

const OFFSET = 'auto.offset.reset';
const TOPICS_MAX = 12;
/** A running process answers sooner, and then nothing needs to be said. */
const SLOW_MS = 1_000;
const SAMPLE = `CREATE STREAM IF NOT EXISTS sample_orders (item STRING, amount DECIMAL(10, 2))
  WITH (kafka_topic = 'sample-orders', partitions = 1, value_format = 'JSON');

INSERT INTO sample_orders VALUES ('pen', 2.50), ('ink', 7.90), ('pen', 5.00), ('paper', 4.20);

SELECT item, COUNT(*) AS orders, SUM(amount) AS total
  FROM sample_orders GROUP BY item EMIT CHANGES;`;

/** The editor's text outlives the page. It is not stored, because it may contain a password. */
let draft = '';

/** @param {string} _section @param {string} [topic] for which a statement is written; nothing runs until the user says so */
export const page = (_section, topic) => new SqlPage(topic);

class SqlPage {
  title = 'SQL';
  #editor = new Editor(draft);
  #failure = failureLine();
  #problem = problemLine();
  #waiting = h('p', { class: 'info', role: 'status', hidden: true }, 'Waiting for the SQL process. Its first statement takes some seconds.');
  #output = h('div', { class: 'parts output' });
  #stop = h('button', { type: 'button', hidden: true, onclick: () => this.#running?.abort() }, 'Stop');
  #earliest = h('input', { type: 'checkbox', onchange: () => (session.settings[OFFSET] = this.#earliest.checked ? 'earliest' : 'latest') });
  #examples = h('div', { class: 'examples', role: 'group', 'aria-label': 'Examples' });
  #sourceList = h('div', { class: 'sources' });
  #topicList = h('div', { class: 'topics' });
  #moreTopics = h('p', { class: 'note' }, 'For others, choose "Query with SQL" on the page of a topic.');
  #topics = h('section', { hidden: true }, h('h2', null, 'Topics without a stream'),
    this.#topicList, this.#moreTopics);
  #introduction = h('p', { class: 'note', hidden: true }, 'None yet. A stream gives the records of a topic columns, so that SQL can filter, join and count them as they arrive.');
  #queryTable = queryTable();
  #queries = h('section', { class: 'queries', hidden: true }, h('h2', null, 'Persistent queries'), this.#queryTable.element);
  /** @type {Source[]} */
  #sources = [];
  /** @type {AbortController | undefined} */
  #running;
  /** The name of the source whose columns and examples are shown. */
  #chosen;
  /** The topic whose statement is still to be written. */
  #wanted;

  /** @param {string} [topic] */
  constructor(topic) {
    this.#wanted = topic;
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      this.#run();
    };
    this.element = h('div', { class: 'sql' }, h('h1', null, 'SQL'), this.#failure.element,
      h('div', { class: 'desk' },
        h('div', { class: 'parts' },
          h('section', { class: 'sheet', onkeydown }, this.#examples, this.#editor.element, h('div', { class: 'tools' },
            h('button', { type: 'button', class: 'main', 'aria-keyshortcuts': 'Control+Enter', onclick: () => this.#run() }, 'Run'), this.#stop,
            h('label', { class: 'check' }, this.#earliest, 'Read streams from their beginning'), h('span', { class: 'note wide' }, h('kbd', null, 'Ctrl'), ' ', h('kbd', null, 'Enter')))),
          this.#problem.element, this.#waiting, this.#output, this.#queries),
        h('aside', { class: 'parts' }, h('section', null, h('h2', null, 'Streams and tables'), this.#introduction, this.#sourceList), this.#topics)));
  }

  update() {
    this.#earliest.checked = session.settings[OFFSET] === 'earliest';
    if (!samples.cluster) return;
    const [sources, queries] = [samples.read('v1/sql/sources'), samples.read('v1/sql/queries')];
    this.#failure.tell(sources.error ?? queries.error);
    this.#queries.hidden = !queries.value?.queries.length;
    this.#queryTable.update(queries.value?.queries ?? []);
    if (!sources.value) return;
    this.#sources = sources.value.sources;
    this.#writeWanted();
    this.#showSources();
    const taken = new Set(this.#sources.map((source) => source.topic));
    const { topics = [], next } = samples.topics({ offsets: 'here', limit: 50 }).value ?? {};
    const free = topics.filter((topic) => !taken.has(topic.name) && may('READ', topic));
    this.#topics.hidden = !free.length;
    this.#moreTopics.hidden = free.length <= TOPICS_MAX && next == null;
    renew(this.#topicList, free.slice(0, TOPICS_MAX).map((topic) => topic.name), (name) => h('button', {
      type: 'button', class: 'link', title: 'Write its CREATE STREAM', onclick: () => {
        this.#wanted = name;
        this.update();
      },
    }, name));
  }

  close() {
    draft = this.#editor.text;
    this.#running?.abort();
  }

  #showSources() {
    const chosen = this.#sources.find((source) => source.name === this.#chosen) ?? this.#sources.find((source) => source.kind === 'stream') ?? this.#sources[0];
    this.#introduction.hidden = Boolean(chosen);
    renew(this.#sourceList, this.#sources, (source) => this.#sourceBox(source));
    this.#sources.forEach((source, i) => mark(this.#sourceList.children[i].firstChild, 'aria-expanded', String(source === chosen)));
    const examples = chosen ? examplesOf(chosen) : [['Try it with sample data', SAMPLE]];
    renew(this.#examples, [...(chosen ? [[chosen.name]] : []), ...examples],
      ([title, text]) => (text ? h('button', { type: 'button', onclick: () => this.#editor.replace(text) }, title) : h('span', { class: 'mono' }, title)));
  }

  /** @param {Source} source */
  #sourceBox(source) {
    const onclick = () => {
      this.#chosen = source.name;
      this.#showSources();
    };
    return h('div', null,
      h('button', { type: 'button', onclick }, h('span', { class: 'mono' }, source.name), h('span', { class: `tag ${source.kind}` }, source.kind)),
      h('div', { class: 'columns' },
        source.columns.map((column) => h('button', { type: 'button', title: column.type, onclick: () => this.#editor.insert(quoted(column.name)) },
          h('span', { class: 'mono' }, column.name), h('small', null, column.type.replace(/<[^]*/, '') + (column.key ? ' KEY' : '')))),
        h('small', null, `${source.valueFormat} in `, h('a', { href: `#/topics/${encodeURIComponent(source.topic)}` }, source.topic))));
  }

  #writeWanted() {
    const name = this.#wanted;
    if (!name) return;
    const { value: topic, error } = samples.topic(name);
    if (topic === undefined && !error) return;
    this.#wanted = undefined;
    this.#problem.tell(topic ? null : error?.message ?? notFound('topic', name));
    const source = this.#sources.find((each) => each.topic === name);
    if (source) {
      this.#chosen = source.name;
      this.#editor.replace(examplesOf(source)[0][1]);
    } else if (topic) {
      let stream = name.replace(/\W/g, '_').toUpperCase();
      while (this.#sources.some((each) => each.name === stream)) stream += '_STREAM';
      this.#chosen = stream;
      createStream(topic, stream).then((text) => this.#editor.replace(`${text}\n\nSELECT * FROM ${quoted(stream)} EMIT CHANGES;`), (failure) => this.#problem.tell(failure.message));
    }
  }

  async #run() {
    this.#running?.abort();
    const running = this.#running = new AbortController();
    const script = this.#editor.text;
    const { text, start } = this.#editor.chosen;
    // a new element, so that a late answer to the run before stays out of sight
    const output = h('div', { class: 'parts output' });
    this.#output.replaceWith(this.#output = output);
    this.#problem.tell(null);
    this.#stop.hidden = false;
    const slow = setInterval(() => (this.#waiting.hidden = output.children.length > 0), SLOW_MS);
    running.signal.onabort = () => {
      clearInterval(slow);
      this.#stop.hidden = this.#waiting.hidden = true;
    };
    const all = statements(text);
    for (const statement of all) {
      if (running.signal.aborted) return;
      try {
        await run(statement, output, running.signal);
      } catch (error) {
        if (this.#running !== running) return;
        const isPlaced = (error.line || all.length > 1) && this.#editor.text === script;
        this.#problem.tell((isPlaced ? `${this.#editor.point(start + indexOf(statement, error.line, error.column))}: ` : '') + error.message);
        break;
      }
    }
    running.abort();
  }
}
