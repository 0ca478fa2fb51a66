// SPDX-License-Identifier: Apache-2.0
// The page Access, as an administrator. The user ann and her ACL do not exist before.
'use strict';
const assert = require('node:assert');
const { base, check, eventually, go, heading, shot, tabTo } = require('./session.cjs');

/** Markup, an override of the direction, and a word that is longer than any screen. */
const HOSTILE = `<img src=x>\u202e${'w'.repeat(240)}`;

const press = (/** @type {any} */ scope, /** @type {string} */ name) => scope.getByRole('button', { name, exact: true }).click();
const row = (/** @type {any} */ page, /** @type {string} */ hasText) => page.locator('tbody tr', { hasText });
const closed = (/** @type {any} */ page) => page.waitForSelector('dialog', { state: 'detached' });

/** @param {any} page @param {any} client a context without a cookie */
async function access(page, client) {
  const asAnn = async (/** @type {string} */ path) => (await client.request.get(base + path, { headers: { authorization: `Basic ${btoa('ann:sesame')}` } })).status();
  await check('a user is created with the keyboard alone', async () => {
    await page.locator('main').press('a');
    await row(page, 'admin').locator('[data-tag="super user"]').waitFor();
    await page.keyboard.press('n');
    for (const [text, key] of [['ann', 'Tab'], ['sesame', 'Tab'], ['sesame', 'Enter']]) {
      await page.keyboard.type(text);
      await page.keyboard.press(key);
    }
    await row(page, 'ann').waitFor();
    assert.strictEqual(await asAnn('/v1/session'), 200);
  });
  await check('a denial is listed and explained, and the missing ACL is added from there', async () => {
    assert.strictEqual(await asAnn('/v1/topics/orders/partitions/0/records'), 403);
    await go(page, '#/access/denials');
    await press(row(page, 'User:ann'), 'Why?');
    await page.locator('.answer', { hasText: 'Denied. No ACL allows it. User:ann needs the right READ on the topic "orders".' }).waitFor();
    await shot(page, 'denied');
    await tabTo(page, '.answer button');
    await page.keyboard.press('Enter');
    await press(page, 'Add');
    await page.locator('.answer', { hasText: 'Allowed. This ACL allows it' }).waitFor();
    assert.strictEqual(await asAnn('/v1/topics/orders/partitions/0/records'), 200);
  });
  await check('the ACLs of a user are found, and one is removed', async () => {
    await go(page, '#/access/users');
    await page.getByRole('link', { name: 'ann', exact: true }).click();
    await page.getByText('1 ACL.').waitFor();
    await press(row(page, 'topic orders'), 'Remove…');
    await press(page.locator('dialog'), 'Remove');
    await closed(page);
    assert.strictEqual(await asAnn('/v1/topics/orders'), 403);
  });
  await check('a quota is typed with its unit, and removed', async () => {
    await go(page, '#/access/quotas');
    await press(page, 'New quota');
    await page.locator('dialog [name=user]').fill('ann');
    await page.locator('dialog [name=producer_byte_rate]').fill('5 MiB');
    await press(page, 'Save');
    await press(row(page, 'user ann').filter({ hasText: '5.0 MiB/s' }), 'Remove…');
    await press(page.locator('dialog'), 'Remove');
    await page.getByText('No quotas yet.').waitFor();
  });
  await check('a user is deleted', async () => {
    await go(page, '#/access/users');
    await press(row(page, 'ann'), 'Delete…');
    await page.keyboard.type('ann\n');
    await closed(page);
    await eventually(async () => assert.strictEqual(await asAnn('/v1/session'), 401));
  });
  await check('a node shows all its settings', async () => {
    await go(page, '#/');
    await page.getByRole('link', { name: 'Settings of node 1' }).click();
    await heading(page, 'Node 1');
    await page.getByRole('region', { name: 'Set for this node' }).getByText('User:admin').waitFor();
    await row(page, 'sluice.history.series.max').waitFor();
  });
}

/** Gives that name to one of everything that may have it. @param {(method: string, path: string, body?: unknown) => Promise<any>} rest @param {any} client */
async function hostileNames(rest, client) {
  const name = encodeURIComponent(HOSTILE);
  const topic = 'w'.repeat(249);
  await rest('POST', '/v1/topics', { name: topic });
  await rest('POST', `/v1/topics/${topic}/records`, [{ key: HOSTILE, value: HOSTILE, timestamp: 1 }]);
  await rest('POST', `/v1/groups/${name}/offsets`, { topic, to: 'earliest' });
  await eventually(() => rest('POST', `/v1/queues/${name}q/lease`, { topics: [topic], wait: 1 }));
  await rest('PUT', `/v1/users/${name}`, { password: 'p' });
  await rest('POST', '/v1/acls', { acls: [{ principal: `User:${HOSTILE}`, operation: 'READ', resourceType: 'GROUP', name: HOSTILE, permission: 'DENY' }] });
  await rest('PATCH', '/v1/quotas', { user: HOSTILE, clientId: HOSTILE, rates: { consumer_byte_rate: 1_000_000 } });
  await client.request.get(`${base}/v1/groups/${name}`, { headers: { authorization: `Basic ${Buffer.from(`${HOSTILE}:p`).toString('base64')}` } });
  return { topic, group: HOSTILE, queue: `${HOSTILE}q` };
}

module.exports = { access, hostileNames };
