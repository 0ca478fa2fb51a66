// SPDX-License-Identifier: Apache-2.0
// What a strict TypeScript project writes: .ci/lint compiles it against sluice.d.ts.
import { produce, query, subscribe, table } from '../src/main/resources/io/sluice/http/web/sluice.js';

interface Order {
  amount: number;
}

declare function useSyncExternalStore<T>(subscribe: (changed: () => void) => () => void, get: () => T, getOnServer?: () => T): T;

const grant = async () => (await fetch('/grant', { method: 'POST' })).text();
const orders = table<Order>('https://example.com', { topic: 'orders', value: 'json', grant });

export function useAmount(id: string): number | undefined {
  const { rows, status } = useSyncExternalStore(orders.subscribe, orders.getSnapshot, orders.getServerSnapshot);
  return status === 'live' ? rows.get(id)?.amount : undefined;
}

export async function example(url: string): Promise<number | undefined> {
  for await (const record of subscribe(url, { topic: 'greetings', from: 'earliest', limit: 10 })) {
    console.log(record.value.toUpperCase(), record.key?.length);
  }
  for await (const record of subscribe<string>(url, { topic: 'compacted' })) {
    console.log(record.value?.toUpperCase() ?? 'deleted');
  }
  for await (const record of subscribe<Order>([url], { topic: 'orders', value: 'json' })) {
    console.log((record.value?.amount ?? 0) + 1);
  }
  for await (const { row, deleted } of query<Order>(url, 'SELECT amount FROM orders WHERE item = :item', { item: 'pen' })) {
    console.log(deleted ? 0 : row.amount + 1);
  }
  for await (const record of subscribe(url, { topic: 'stock', from: 'snapshot', conflate: true, onCaughtUp: console.log })) {
    // @ts-expect-error A removal has no value.
    console.log(record.removed, record.value.length);
  }
  for await (const { row } of query<Order>(url, { grant })) {
    await produce(url, 'carts', [{ value: String(row.amount) }], { grant });
  }
  const { results } = await produce(url, 'greetings', [{ key: 'a', value: 'hello' }]);
  return results[0]?.offset;
}
