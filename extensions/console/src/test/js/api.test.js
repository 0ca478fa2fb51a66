// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { call, userTopics } from '../../main/resources/io/sluice/console/console/api.js';

test('a page has no internal topics, and is not empty because of them', async (t) => {
  const pages = {
    'v1/topics?limit=2&after=A': { topics: [{ name: '__beat' }, { name: '_schemas' }], next: '_schemas' },
    'v1/topics?limit=2&after=_schemas': { topics: [{ name: '_sluice_sql_a' }, { name: '_todo' }], next: '_todo' },
  };
  t.mock.method(globalThis, 'fetch', async (/** @type {string} */ path) => Response.json(pages[path]));

  assert.deepEqual(await userTopics('v1/topics?limit=2&after=A'), { topics: [{ name: '_todo' }], next: '_todo' });
});

test('a change has succeeded only if the node says so', async (t) => {
  const redirected = Object.defineProperty(Response.json({ topics: [] }), 'redirected', { value: true });
  const answers = [new Response('<p>Log in'), redirected, new Response(null, { status: 202 })];
  t.mock.method(globalThis, 'fetch', async () => answers.shift());

  await assert.rejects(call('POST', 'v1/topics', {}), /did not come from Sluice/);
  await assert.rejects(call('POST', 'v1/topics', {}), /did not come from Sluice/);
  assert.equal(await call('PUT', 'connectors/a/pause'), null);
});
