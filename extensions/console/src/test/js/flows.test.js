// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Flows } from '../../main/resources/io/sluice/console/console/flows.js';

test('the map leaves out internal topics', () => {
  const topics = ['orders', '_schemas', '_sluice_sql_state', '__consumer_offsets'].map((topic) => ({ topic }));
  const groups = [{ group: 'backup', members: 1, topics }];

  const flows = Flows.of({ groups, connectors: [], connectorTopics: [], queries: [], sources: [] });

  assert.deepEqual([...flows.boxes.keys()], ['group backup', 'topic orders']);
});

test('a streams group that is not ready is marked, even if none of its topics exists', () => {
  const groups = [{ group: 'app', type: 'streams', state: 'NotReady', members: 1, topics: [] }];

  const flows = Flows.of({ groups, connectors: [], connectorTopics: [], queries: [], sources: [] });

  const { kind, note, level } = flows.boxes.get('group app');
  assert.deepEqual([kind, note, level], ['streams', 'not ready', 'bad']);
});
