// SPDX-License-Identifier: Apache-2.0
// Runs the script of the README's page without a browser: node without-browser.mjs URL
// It connects as a page of that origin, and every text that it shows is printed.
const url = new URL(process.argv[2]);

/** @param {string | URL} address */
async function load(address) {
  const answer = await fetch(address, { headers: { Origin: url.origin } });
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  return answer.text();
}

/** Node imports nothing over HTTP. @param {string} source */
const asModule = (source) => 'data:text/javascript;base64,' + Buffer.from(source).toString('base64');

globalThis.WebSocket = class extends WebSocket {
  /** With the header that browsers send. @param {string | URL} address @param {string | string[]} [protocols] */
  constructor(address, protocols) {
    super(address, /** @type {any} */ ({ protocols, headers: { Origin: url.origin } }));
  }
};
Object.assign(globalThis, {
  document: {
    querySelector: () => ({
      append: (/** @type {{ textContent: string }} */ item) => console.log(item.textContent),
      set textContent(/** @type {string} */ text) { console.log(text); },
    }),
    createElement: () => ({}),
  },
});

const script = /<script type="module">(.*?)<\/script>/s.exec(await load(url))?.[1] ?? '';
const library = /from '(http[^']+)'/.exec(script)?.[1] ?? '';
await import(asModule(script.replace(library, asModule(await load(library)))));
