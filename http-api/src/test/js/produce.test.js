// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { position, produce } from '../../main/js/index.js';

const WRITTEN = '{"results":[{"partition":0,"offset":7}]}';

/** Resolves to the address of a proxy that gives this answer, after a redirect if there is one. */
async function proxy(t, redirect, status, body) {
  const server = createServer((request, response) => {
    if (redirect && request.url !== '/moved') response.writeHead(redirect, { location: '/moved' }).end();
    else response.writeHead(status).end(body);
  });
  t.after(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${/** @type {any} */ (server.address()).port}`;
}

for (const answer of [[302, 200, '<p>Log in'], [301, 200, '{"records":[]}'], [0, 200, 'null'], [0, 202, '']]) {
  test(`${answer.join(' ')} is neither an acknowledgement nor a position`, async (t) => {
    const url = await proxy(t, answer[0], answer[1], answer[2]);

    await assert.rejects(produce(url, 't', [{ value: 'a' }]), { code: 'PROTOCOL_ERROR' });
    await assert.rejects(position(url, 't', 'till'), { code: 'PROTOCOL_ERROR' });
  });
}

test('a redirect that keeps the method is followed', async (t) => {
  assert.deepEqual(await produce(await proxy(t, 307, 200, WRITTEN), 't', [{ value: 'a' }]), JSON.parse(WRITTEN));
});

test('acks=0 needs no offsets', async (t) => {
  assert.deepEqual(await produce(await proxy(t, 0, 202, ''), 't', [{ value: 'a' }], { query: { acks: '0' } }), {});
});
