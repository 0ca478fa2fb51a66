// SPDX-License-Identifier: Apache-2.0
/** The forms that create and change a connector. */
import { get } from './api.js';
import { connect, connectorPath, pluginName, Worker } from './connect-api.js';
import { Fields } from './connector-fields.js';
import { databaseCheck, presets, takeCheck } from './connector-presets.js';
import { allowed, needs, pageOf, warningLines } from './connector-state.js';
import { announce, field, h, say } from './dom.js';
import { problemLine } from './forms.js';
import { goFrom } from './navigation.js';
import { samples } from './samples.js';

/** @typedef {import('./connect-api.js').Config} Config */

/** Every worker has these, and `sluice mirror` sets them up. */
const MIRROR_MAKER = 'org.apache.kafka.connect.mirror.';
/** The worker gives these names to Sluice's sinks, unless a plugin has them. They select Confluent's defaults. */
const ALIASES = new Map([
  ['io.sluice.connectors.jdbc.JdbcSinkConnector', 'io.confluent.connect.jdbc.JdbcSinkConnector'],
  ['io.sluice.connectors.elasticsearch.ElasticsearchSinkConnector',
    'io.confluent.connect.elasticsearch.ElasticsearchSinkConnector'],
]);

/**
 * A form that lets the plugin check the settings, and saves them if it finds no error.
 * @param {Worker} worker
 * @param {Fields} fields
 * @param {string} action what the button says
 * @param {(config: Config) => Promise<void>} save
 * @param {(config: Config) => Config} [checks] settings that only the validation gets
 */
function checkedForm(worker, fields, action, save, checks) {
  const problem = problemLine();
  const warnings = warningLines();
  let shown = '';
  const form = h('form', { class: 'parts', onsubmit: (/** @type {Event} */ event) => submit(event, save) }, fields.element,
    warnings.element,
    h('div', { class: 'footer' }, worker.element, problem.element, h('div', { class: 'tools' }, h('button', { class: 'main' }, action),
      h('button', { type: 'button', onclick: (/** @type {Event} */ event) => submit(event, async () => announce('The plugin has found no error.')) }, 'Check'))));

  /** @param {Event} event @param {(config: Config) => Promise<void>} then */
  async function submit(event, then) {
    event.preventDefault();
    // a disabled button would lose the focus
    if (form.hasAttribute('aria-busy')) return;
    form.setAttribute('aria-busy', 'true');
    problem.tell(null);
    try {
      const { config } = fields;
      const validation = await worker.validate({ ...config, ...checks?.(config) });
      const check = takeCheck(validation);
      const isNews = check.warnings.length > 0 && shown !== check.warnings.join();
      shown = check.warnings.join();
      warnings.tell(check.warnings);
      fields.describe(validation, config);
      const refused = validation.configs.filter(({ value }) => value?.errors.length > 0).map(({ value }) => value.name);
      if (refused.length) {
        problem.tell(`See the ${refused.length > 1 ? 'errors' : 'error'} at ${refused.join(', ')}.`);
        fields.showError();
      } else if (check.problems.length) {
        problem.tell(`${check.problems.join('. ')}.`);
      } else if (isNews) {
        problem.tell(`Read the warnings. "${action}" now accepts them.`);
        warnings.element.scrollIntoView({ block: 'center' });
      } else {
        await then({ ...check.settings, ...config });
      }
    } catch (error) {
      problem.tell(error.message);
    }
    form.removeAttribute('aria-busy');
  }

  return form;
}

export function newConnector() {
  const worker = new Worker();
  const problem = problemLine();
  const warnings = warningLines();
  const plugin = h('select', { name: 'plugin', onchange: () => choose().catch(fail) }, h('option', { value: '' }, 'Choose one'));
  const choice = h('div', { class: 'plugin', hidden: true }, field('Plugin', plugin, ['To get more, run ', h('code', null, 'sluice connect install'), ' on each node.']));
  const place = h('div', null, worker.element);
  const fail = (/** @type {Error} */ error) => problem.tell(error.message);
  let started = false;

  async function start() {
    if (!allowed('ALTER')) throw new Error(needs('ALTER', 'create a connector'));
    const folders = await get('v1/connector-plugins');
    warnings.tell([...folders.warnings, ...lacking(folders.nodes)]);
    /** @type {{ class: string, type: string }[]} */
    const plugins = await worker.get('connector-plugins');
    for (const [type, label] of [['source', 'Sources: write into topics'], ['sink', 'Sinks: read from topics']]) {
      const classes = new Set(plugins.filter((each) => each.type === type && !each.class.startsWith(MIRROR_MAKER)).map((each) => each.class));
      if (classes.size) plugin.append(h('optgroup', { label }, [...classes].map((value) => h('option', { value }, pluginName(value)))));
    }
    const loaded = plugins.map((each) => each.class);
    const aliases = [...ALIASES].filter(([own, alias]) => loaded.includes(own) && !loaded.includes(alias))
      .map(([, value]) => h('option', { value }, value));
    if (aliases.length) plugin.append(h('optgroup', { label: 'Sinks with the defaults of Confluent\'s' }, aliases));
    choice.hidden = false;
  }

  async function choose() {
    const fixed = { 'connector.class': plugin.value };
    problem.tell(null);
    place.replaceChildren(worker.element);
    if (!plugin.value) return;
    const validation = await worker.validate(fixed);
    if (plugin.value !== fixed['connector.class']) return;
    const fields = new Fields({}, fixed, true);
    const suggest = () => fields.suggest(presets(plugin.value, fields.config.name?.trim() ?? ''));
    fields.describe(validation);
    suggest();
    fields.element.addEventListener('input', (/** @type {any} */ event) => event.target.name === 'name' && suggest());
    place.replaceChildren(checkedForm(worker, fields, 'Create connector', create, databaseCheck));
  }

  /** @param {Config} config */
  async function create(config) {
    const { name } = await connect('POST', 'connectors', { name: config.name, config });
    announce(`${name} was created.`);
    await samples.look();
    goFrom(place, pageOf(name));
  }

  return {
    title: 'New connector',
    section: 'connectors',
    element: h('div', null, h('p', { class: 'crumbs' }, h('a', { href: '#/connectors' }, 'Connectors'), ' /'), h('h1', null, 'New connector'), warnings.element, choice, problem.element, place),
    update() {
      if (!samples.cluster || started) return;
      started = true;
      start().catch(fail);
    },
    close: () => worker.close(),
  };
}

/** Any node can get any task. @param {{ node: number, plugins: string[] }[]} nodes */
function lacking(nodes) {
  const all = [...new Set(nodes.flatMap((each) => each.plugins))];
  return nodes.flatMap(({ node, plugins }) => all.filter((name) => !plugins.includes(name)).map((name) => `Node ${node} lacks the plugin "${name}". Install it there, or its tasks fail on that node.`));
}

/** The tab with the settings of a connector. @param {string} name */
export function connectorSettings(name) {
  const worker = new Worker();
  const problem = problemLine();
  const note = h('p', { class: 'info', hidden: true });
  const element = h('div', { class: 'parts' }, note, problem.element, worker.element);
  let started = false;

  async function start() {
    if (!allowed('DESCRIBE_CONFIGS')) return (say(note, needs('DESCRIBE_CONFIGS', 'see the settings')).hidden = false);
    /** @type {Config} */
    const stored = await worker.get(connectorPath(name, '/config'));
    const fields = new Fields(stored, { name, 'connector.class': stored['connector.class'] }, allowed('ALTER'));
    say(note, needs('ALTER', 'change the settings')).hidden = allowed('ALTER');
    if (!allowed('ALTER')) return element.append(fields.element);
    element.append(checkedForm(worker, fields, 'Save', (config) => save(stored, config)));
    // the form does not wait for this: a plugin whose server is down takes long, and that is when settings get corrected
    const validation = await worker.validate(stored);
    takeCheck(validation);
    return fields.describe(validation, stored);
  }

  /** Sends only the differences, so that it undoes nobody else's change. @param {Config} stored @param {Config} config */
  async function save(stored, config) {
    const changed = Object.keys({ ...stored, ...config }).filter((key) => stored[key] !== config[key]);
    if (changed.length) await connect('PATCH', connectorPath(name, '/config'), Object.fromEntries(changed.map((key) => [key, config[key] ?? null])));
    announce(changed.length ? `The settings of ${name} were saved.` : 'No setting was changed.');
    goFrom(element, pageOf(name));
    await samples.look();
  }

  return {
    element,
    update() {
      if (started) return;
      started = true;
      start().catch((error) => problem.tell(error.message));
    },
    close: () => worker.close(),
  };
}
