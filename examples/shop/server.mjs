// SPDX-License-Identifier: Apache-2.0
// The server of docs/guides/customer-pages.md. It knows who is signed in, and never sees an order.
import { randomUUID } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
/** @import { IncomingMessage, ServerResponse } from 'node:http' */

const SLUICE = 'https://localhost:8080';
const LOGIN = `Basic ${Buffer.from(`shop:${process.env.SHOP_PASSWORD}`).toString('base64')}`;

/** @type {Map<string, string>} The customer of each session. */
const sessions = new Map();

/**
 * @param {string} path
 * @param {object} body
 */
async function post(path, body) {
  const response = await fetch(SLUICE + path, {
    method: 'POST',
    headers: { authorization: LOGIN, 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`${path}: ${(await response.json()).detail}`);
  return response;
}

/** @param {string} customer */
async function grantFor(customer) {
  const response = await post('/v1/grants', {
    subject: customer,
    read: [{ topic: 'orders', filter: '$.customer == :customer', parameters: { customer } }],
  });
  return (await response.json()).grant;
}

/**
 * @param {IncomingMessage} request
 * @param {ServerResponse} response
 */
async function serve(request, response) {
  const session = /(?:^|; )shop=([\w-]+)/.exec(request.headers.cookie ?? '')?.[1];
  const customer = sessions.get(session);
  switch (`${request.method} ${request.url}`) {
    case 'GET /': {
      const page = await readFile(new URL('index.html', import.meta.url));
      return response.writeHead(200, { 'content-type': 'text/html' }).end(page);
    }
    // A real shop checks a password here.
    case 'POST /sign-in/ann':
    case 'POST /sign-in/bob': {
      const id = randomUUID();
      sessions.set(id, request.url.split('/')[2]);
      const cookie = `shop=${id}; Path=/; HttpOnly; SameSite=Strict`;
      return response.writeHead(303, { location: '/', 'set-cookie': cookie }).end();
    }
    case 'POST /grant':
      return customer ? response.end(await grantFor(customer)) : response.writeHead(401).end();
    case 'POST /sign-out':
      sessions.delete(session);
      if (customer) await post('/v1/grants/revocations', { subject: customer });
      return response.writeHead(303, { location: '/' }).end();
    default:
      return response.writeHead(404).end();
  }
}

createServer((request, response) => serve(request, response).catch((error) => {
  console.error(error.message, error.cause?.message ?? '');
  response.writeHead(502).end();
})).listen(3000, '127.0.0.1', () => console.log('The shop is at http://127.0.0.1:3000'));
