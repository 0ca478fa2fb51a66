// SPDX-License-Identifier: Apache-2.0
// A proxy that serves the node under a path prefix.
'use strict';
const http = require('node:http');
const net = require('node:net');
const { base } = require('./session.cjs');

const PREFIX = '/tools/sluice';

/** Serves the node under the prefix, and nothing outside it. @returns {Promise<string>} its address */
async function proxy() {
  const { hostname: host, port } = new URL(base);
  const server = http.createServer((request, response) => {
    if (!request.url.startsWith(`${PREFIX}/`)) return response.writeHead(404).end();
    const passed = http.request({ host, port, method: request.method, path: request.url.slice(PREFIX.length), headers: request.headers },
      (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)));
    response.on('close', () => passed.destroy());
    return request.pipe(passed.on('error', () => response.destroy()));
  });
  server.keepAliveTimeout = 0; // a client could reuse a connection just as it is closed for being idle
  server.on('upgrade', (request, socket) => {
    if (!request.url.startsWith(`${PREFIX}/`)) return socket.destroy();
    const node = net.connect(Number(port), host).on('error', () => socket.destroy());
    node.write(`GET ${request.url.slice(PREFIX.length)} HTTP/1.1\r\n${Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\r\n`).join('')}\r\n`);
    return socket.on('error', () => node.destroy()).pipe(node).pipe(socket);
  });
  await new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(undefined)));
  return `http://127.0.0.1:${/** @type {net.AddressInfo} */ (server.address()).port}${PREFIX}`;
}

module.exports = { proxy };
