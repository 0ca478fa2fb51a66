// SPDX-License-Identifier: Apache-2.0
// The pages for the cluster, topics, groups and settings.
'use strict';
const assert = require('node:assert');
const { tour } = require('./tour.cjs');
const { base, check, rest, eventually, expecting, go, heading, shot, told, tabTo } = require('./session.cjs');

/** Plots say something only after a while. */
const PLOT_POINTS = Number(process.env.SLUICE_PLOT_POINTS ?? 12);

/** Before anything is in the cluster. */
async function empty(page) {
  await check('every page opens without data', async () => {
    expecting(/status of 404/);
    await tour(page, { topic: 'none', group: 'none', queue: 'none' });
    expecting(null);
  });
  await check('without topics the pages say how to get some', async () => {
    await go(page, '#/topics');
    await page.getByText('No topics yet.').waitFor();
    await shot(page, 'empty');
    await page.getByRole('button', { name: 'Create the first one.' }).click();
    await page.getByRole('dialog', { name: 'New topic' }).waitFor();
    await page.keyboard.press('Escape');
    await go(page, '#/');
    await page.getByText('No topics yet.').waitFor();
  });
}

async function rooms(page) {
  await check('the cluster room shows the node, who is controller, and who leads what', async () => {
    const about = await rest('GET', '/v1/cluster');
    await page.getByText(about.id).waitFor();
    assert.strictEqual(await page.locator('.node').count(), about.nodes);
    await page.locator('.node', { hasText: 'leads' }).first().waitFor();
    assert.match(await page.locator('.node').first().innerText(), /Node \d+[\s\S]*online[\s\S]*leads \d+ partitions/);
    await page.waitForFunction(() => document.querySelectorAll('.chip.leads').length >= 21);
  });
  await check('each node tells its version, uptime and disk, and settings that differ are listed', async () => {
    const { nodes } = await rest('GET', '/v1/nodes?details=true');
    for (const node of nodes) {
      const card = page.locator('.node', { hasText: `Node ${node.node}` });
      await card.getByText(`version ${node.version}`).waitFor();
      assert.match(await card.innerText(), /(just started|up \d+)[\s\S]* of logs\s+[\d.]+ \w+ used otherwise\s+[\d.]+ [KMGTP]iB of [\d.]+ [KMGTP]iB free/);
    }
    const row = page.getByRole('region', { name: 'Settings that differ between nodes' }).locator('tbody tr');
    assert.deepStrictEqual(await row.locator('td').allTextContents(), ['sluice.http.wait.max.ms', '30 seconds', '20 seconds', '30 seconds']);
  });
  await check('partitions on the page of the cluster and those that its nodes lead are the same', async () => {
    await eventually(async () => {
      const [own, internal] = (await page.locator('.facts div', { hasText: 'Partitions' }).locator('dd').innerText()).match(/\d+/g).map(Number);
      const led = (await page.locator('.node').allInnerTexts()).map((text) => Number(/leads (\d+)/.exec(text)[1]));
      assert.strictEqual(led.reduce((sum, each) => sum + each, 0), own + (internal ?? 0));
    });
  });
  await check('keys go to the rooms, and the focus follows', async () => {
    for (const [key, title] of [['t', 'Topics'], ['g', 'Groups'], ['c', 'Cluster'], ['t', 'Topics']]) {
      await page.keyboard.press(key);
      await heading(page, title);
      assert.strictEqual(await page.evaluate(() => document.activeElement.id), 'room');
      assert.strictEqual(await page.locator('nav [aria-current=page]').first().innerText(), title);
    }
  });
  await check('the list of keys opens and closes', async () => {
    await page.keyboard.press('?');
    await page.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
    await page.keyboard.press('Escape');
    await page.waitForSelector('dialog', { state: 'detached' });
  });
}

/** The cluster stays well: its answers are altered on their way to the page. */
async function illness(page) {
  const { nodes } = await rest('GET', '/v1/nodes');
  if (nodes.length < 3) return;
  const [late, away] = nodes.slice(-2).map((entry) => entry.node);
  const alter = (where, change) => page.route(where, async (route) => {
    const response = await route.fetch();
    const json = await response.json();
    change(json);
    await route.fulfill({ response, json });
  });
  await check('a node that is not there and replicas that are not in sync are seen at once', async () => {
    await go(page, '#/');
    await alter(/\/v1\/nodes\?figures/, (told) => { told.nodes.find((entry) => entry.node === away).live = false; });
    await alter(/\/v1\/cluster\?/, ({ totals }) => Object.assign(totals, { underReplicated: 6, troubled: ['orders'] }));
    await alter(/\/v1\/topics\?/, ({ topics }) => topics.find((topic) => topic.name === 'orders')?.partitions.forEach((partition) => {
      partition.offline = [away];
      partition.inSync = partition.inSync?.filter((id) => id !== late && id !== away);
    }));
    await page.locator('.node', { hasText: 'offline' }).waitFor();
    await page.waitForFunction(() => document.querySelectorAll('td .chip.away').length === 6);
    assert.ok((await page.locator('td .chip.late').count()) > 0);
    await page.locator('.facts div', { hasText: 'Under-replicated' }).locator('dd.warn', { hasText: /^6$/ }).waitFor();
    assert.strictEqual(await page.locator('.facts div', { hasText: 'Nodes' }).locator('dd.bad').innerText(), `${nodes.length - 1} of ${nodes.length}`);
    await shot(page, 'cluster-ill');
    await page.unrouteAll({ behavior: 'wait' });
    await page.waitForFunction(() => document.querySelectorAll('td .chip.away').length === 0);
    await page.keyboard.press('t');
    await heading(page, 'Topics');
  });
}

async function create(page) {
  await check('a topic is made by keyboard alone', async () => {
    await page.keyboard.press('n');
    await page.keyboard.type('greetings');
    await tabTo(page, '[name=partitions]');
    await page.keyboard.type('2');
    await tabTo(page, 'dialog [name=replicas]');
    await page.keyboard.type('1');
    await tabTo(page, '[name="retention.ms"]');
    await page.keyboard.type('1 hour');
    await tabTo(page, 'dialog button.main');
    await page.keyboard.press('Enter');
    await heading(page, 'greetings');
    const made = await rest('GET', '/v1/topics/greetings');
    assert.strictEqual(made.partitions.length, 2);
    assert.deepStrictEqual(made.configs, { 'retention.ms': '3600000' });
  });
  await check('what the broker refuses is told in the form', async () => {
    expecting(/status of 409/);
    await page.keyboard.press('t');
    await page.getByRole('button', { name: 'New topic' }).click();
    await page.getByLabel('Name', { exact: false }).last().fill('greetings');
    await page.getByRole('button', { name: 'Create topic' }).click();
    assert.match(await told(page.locator('dialog .problem')), /greetings/);
    await page.keyboard.press('Escape');
    expecting(null);
  });
}

async function plots(page) {
  await check('topics are sorted and found by name', async () => {
    await go(page, '#/topics');
    const names = page.locator('tbody td:first-child');
    await page.getByRole('button', { name: 'Records' }).click();
    await page.waitForFunction(() => document.querySelector('tbody td')?.textContent === 'orders');
    await page.keyboard.press('/');
    await page.keyboard.type('pay');
    await page.waitForFunction(() => document.querySelectorAll('tbody tr').length === 1);
    assert.deepStrictEqual(await names.allTextContents(), ['payments']);
    await page.getByLabel('Topics by name').fill('nope');
    await page.getByText('No topic matches "nope".').waitFor();
    await page.getByLabel('Topics by name').fill('');
  });
  await check('rates and sizes are plotted, and read by keys', async () => {
    await go(page, '#/topics/orders/partitions');
    await page.waitForFunction((points) => (document.querySelector('.plot path.line')?.getAttribute('d') ?? '').split('L').length >= points, PLOT_POINTS);
    const plot = page.locator('.plot svg').first();
    await plot.focus();
    await page.keyboard.press('ArrowLeft');
    assert.match(await page.locator('.plot output').first().innerText(), /^[\d.]+\/s at \d\d:\d\d:\d\d$/);
    await plot.blur();
    assert.strictEqual(await page.locator('.plot').count(), 2);
  });
}

async function settings(page) {
  await go(page, '#/topics/greetings/settings');
  await check('settings are readable, the important ones first, and those without effect can\'t be changed', async () => {
    const important = page.getByRole('region', { name: 'Important' }).locator('tbody tr');
    await important.first().waitFor();
    assert.match(await important.first().innerText(), /^cleanup\.policy/);
    assert.match(await important.filter({ hasText: 'retention.ms' }).innerText(), /1 hour\s+3600000\s+this topic/);
    assert.match(await important.filter({ hasText: 'retention.bytes' }).innerText(), /no limit\s+-1\s+default/);
    const idle = page.getByRole('region', { name: 'Without effect' });
    assert.match(await idle.innerText(), /preallocate/);
    assert.strictEqual(await idle.getByRole('button').count(), 0);
  });
  await check('a setting is changed, and taken back', async () => {
    await page.getByRole('button', { name: 'Change retention.ms', exact: true }).click();
    await page.locator('dialog [name=value]').fill('120 min');
    await page.locator('dialog').getByText('2 hours').waitFor();
    await page.keyboard.press('Enter');
    await page.waitForSelector('dialog', { state: 'detached' });
    await eventually(async () => assert.strictEqual((await rest('GET', '/v1/topics/greetings')).configs['retention.ms'], '7200000'));
    await page.getByLabel('Only settings of this topic').check();
    assert.strictEqual(await page.locator('tbody tr').count(), 1);
    await page.getByRole('button', { name: 'Reset retention.ms to default' }).click();
    await page.getByText('This topic has no settings of its own.').waitFor();
    await eventually(async () => assert.deepStrictEqual((await rest('GET', '/v1/topics/greetings')).configs, {}));
  });
  await check('a wrong value is told in the dialog', async () => {
    expecting(/status of 400/);
    await page.getByLabel('Only settings of this topic').uncheck();
    await page.getByRole('button', { name: 'Change retention.ms', exact: true }).click();
    await page.locator('dialog [name=value]').fill('soon');
    await page.keyboard.press('Enter');
    assert.match(await told(page.locator('dialog .problem')), /retention\.ms/);
    await page.keyboard.press('Escape');
    expecting(null);
  });
  await check('a topic keeps its replica and gets more partitions', async () => {
    await page.locator('main [name=replicas]').fill('1');
    await page.getByRole('button', { name: 'Set replicas' }).click();
    await page.getByText('greetings has 1 replica.').waitFor();
    // The node only plans this change, because later checks need the replicas of the other topics.
    const allTopics = `${base}/v1/topics`;
    await page.route(allTopics, (route) => route.continue(route.request().method() === 'PATCH' ? { url: `${allTopics}?validate=true` } : {}));
    await page.getByRole('button', { name: 'Set for all topics' }).click();
    await page.getByRole('button', { name: 'Change all topics' }).click();
    await page.getByText(/Changing the replicas of [1-9]\d+ partitions\./).waitFor();
    await page.unroute(allTopics);
    await page.locator('main [name=partitions]').fill('4');
    await page.getByRole('button', { name: 'Add partitions' }).click();
    await page.getByText('greetings now has 4 partitions.').waitFor();
    await eventually(async () => assert.strictEqual((await rest('GET', '/v1/topics/greetings')).partitions.length, 4));
  });
  await check('records are deleted up to an offset, after a preview', async () => {
    const topic = await rest('GET', '/v1/topics/greetings?offsets=all');
    await page.getByRole('button', { name: 'Delete records…' }).click();
    const box = page.getByRole('dialog');
    const all = topic.partitions.reduce((sum, partition) => sum + partition.offsets.highWatermark - partition.offsets.start, 0);
    await box.getByText(`${all} records in 4 partitions will be deleted.`).waitFor();
    await box.locator('[name=partition]').selectOption('1');
    await box.locator('[name=before]').selectOption('offset');
    await box.locator('[name=offset]').fill('1');
    await box.getByText('1 record in 1 partition will be deleted.').waitFor();
    await shot(page, 'purge');
    await box.locator('[name=confirmation]').fill('greetings');
    await box.getByRole('button', { name: 'Delete records' }).click();
    await page.waitForSelector('dialog', { state: 'detached' });
    const after = await rest('GET', '/v1/topics/greetings?offsets=all');
    assert.deepStrictEqual(after.partitions.map((partition) => partition.offsets.start), [0, 1, 0, 0]);
  });
  await check('a topic is deleted only by who types its name', async () => {
    await page.getByRole('button', { name: 'Delete topic…' }).click();
    const button = page.getByRole('button', { name: 'Delete topic', exact: true });
    assert.ok(await button.isDisabled());
    await page.keyboard.type('greeting');
    assert.ok(await button.isDisabled());
    await page.keyboard.type('s');
    await page.keyboard.press('Enter');
    await heading(page, 'Topics');
    await eventually(async () => assert.ok(!(await rest('GET', '/v1/topics')).topics.some((topic) => topic.name === 'greetings')));
    await page.waitForFunction(() => ![...document.querySelectorAll('tbody td')].some((cell) => cell.textContent === 'greetings'));
  });
}

async function groups(page) {
  await go(page, '#/groups');
  await check('groups are shown with their lag', async () => {
    await page.getByRole('link', { name: 'billing' }).click();
    await heading(page, 'billing');
    const offsets = await eventually(async () => {
      const told = await rest('GET', '/v1/groups/billing');
      assert.ok(told.offsets.length > 0, 'it has committed');
      return told.offsets;
    });
    await page.waitForFunction((wanted) => document.querySelector('main tbody')?.children.length === wanted, offsets.length);
    await page.waitForFunction((points) => (document.querySelector('.plot path.line')?.getAttribute('d') ?? '').split('L').length >= points, PLOT_POINTS);
  });
  await check('a group with members can be neither reset nor deleted', async () => {
    assert.ok(await page.getByRole('button', { name: 'Reset offsets…' }).isDisabled());
    assert.ok(await page.getByRole('button', { name: 'Delete group…' }).isDisabled());
    await page.getByText('Stop all members').waitFor();
  });
  await check('a topic shows the groups that consume it', async () => {
    await go(page, '#/topics/orders/consumers');
    const row = page.locator('tbody tr', { hasText: 'billing' });
    await row.waitFor();
    assert.match(await row.innerText(), /billing\s+classic\s+Stable\s+1\s+\S+\s+[\d,]+\s+[\d.]+ (s|min)/);
    await shot(page, 'consumers');
  });
}

async function resets(page) {
  await eventually(() => rest('POST', '/v1/groups/nightly/offsets', { topic: 'page-views', to: 'latest' }));
  const offsets = async () => (await rest('GET', '/v1/groups/nightly')).offsets.map((entry) => entry.offset);
  await check('offsets are reset as the preview says', async () => {
    await go(page, '#/groups/nightly');
    await page.getByRole('button', { name: 'Reset offsets…' }).click();
    const box = page.getByRole('dialog');
    await box.getByText(/ of 12 offsets will change\./).waitFor();
    await box.locator('[name=to]').selectOption('shift');
    await box.locator('[name=shift]').fill('-1');
    await box.getByText('1 read again').first().waitFor();
    await shot(page, 'reset');
    const before = await offsets();
    const wanted = (await box.locator('tbody td:nth-child(3)').allInnerTexts()).map((text) => Number(text.replaceAll(',', '')));
    await box.getByRole('button', { name: 'Reset offsets' }).click();
    await page.waitForSelector('dialog', { state: 'detached' });
    assert.deepStrictEqual(await offsets(), wanted);
    assert.deepStrictEqual(wanted, before.map((offset) => Math.max(0, offset - 1)));
  });
  await check('an offset beyond the end is told in the dialog, and changes nothing', async () => {
    expecting(/status of 416/);
    const before = await offsets();
    await page.getByRole('button', { name: 'Reset offsets…' }).click();
    const box = page.getByRole('dialog');
    await box.locator('[name=to]').selectOption('offset');
    await box.locator('[name=offset]').fill('999999999');
    await box.getByText('999999999').waitFor();
    await page.keyboard.press('Escape');
    assert.deepStrictEqual(await offsets(), before);
    expecting(null);
  });
  await check('a group is deleted', async () => {
    await page.getByRole('button', { name: 'Delete group…' }).click();
    await page.keyboard.type('nightly');
    await page.keyboard.press('Enter');
    await heading(page, 'Groups');
    await page.waitForFunction(() => ![...document.querySelectorAll('tbody td')].some((cell) => cell.textContent === 'nightly'));
  });
}

async function trouble(page) {
  await check('a topic that is not there is told', async () => {
    await go(page, '#/topics/nowhere');
    await page.getByText('The topic "nowhere" does not exist.').waitFor();
  });
  await check('a node that does not answer is told, and the page comes back', async () => {
    expecting(/Failed to load resource|WebSocket/);
    await go(page, '#/');
    await page.waitForSelector('.dot.good');
    // The page may draw the dot anew at any moment: each question is about the one that is there then.
    const green = await page.evaluate(() => getComputedStyle(document.querySelector('.dot')).backgroundColor);
    const isGreen = (wanted) => page.waitForFunction(([colour, same]) => {
      const now = document.querySelector('.dot');
      return now !== null && (getComputedStyle(now).backgroundColor === colour) === same;
    }, [green, wanted]);
    await page.context().setOffline(true);
    assert.match(await told(page.getByRole('alert').filter({ hasText: 'The node does not answer.' })), /state of \d\d:\d\d:\d\d[\s\S]*Other nodes: 127\.0\.0\.1:\d+/);
    await isGreen(false);
    await shot(page, 'offline');
    await page.context().setOffline(false);
    await page.getByRole('alert').filter({ hasText: 'The node does not answer.' }).waitFor({ state: 'hidden' });
    await isGreen(true);
    expecting(null);
  });
}

module.exports = { PLOT_POINTS, empty, rooms, illness, create, plots, settings, groups, resets, trouble };
