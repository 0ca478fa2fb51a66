// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps a table for each node and filter, and prints each whole map: tables.mjs SLUICE_JS TOPIC URL,... FILTER,...
 * Every second table conflates.
 */
import { fail, say } from './checked.mjs';

const [module, topic, urls, filters] = process.argv.slice(2);
const { table } = await import(module);

urls.split(',').forEach((url, node) => filters.split(',').forEach((filter, index) => {
  const store = table(url, { topic, filter: filter || undefined, conflate: (node + index) % 2 === 0 });
  store.subscribe(() => {
    const { rows, status, error } = store.getSnapshot();
    const entries = [...rows.keys()].sort().map((key) => `${key}=${rows.get(key)}`);
    if (status === 'failed') fail(error.stack);
    if (status === 'live') say(`${node}/${index}`, `{${entries.join(', ')}}`);
  });
}));
process.stdin.on('end', () => process.exit(0)).resume();
