// SPDX-License-Identifier: Apache-2.0
// sluice.js in the chat of RealClientsIT: page.mjs NAME URL. Prints each record, and greets when it gets "go".
const [name, url] = process.argv.slice(2);
const source = await (await fetch(new URL('/sluice.js', url))).text();
const { produce, subscribe } = await import('data:text/javascript,' + encodeURIComponent(source));

for await (const record of subscribe(url, { topic: 'chat', from: 'earliest' })) {
  console.log(`chat/${record.key} ${record.value}`);
  if (record.value === 'go') await produce(url, 'chat', [0, 1, 2].map((n) => ({ key: name, value: `Grüße ${n}` })));
}
