// SPDX-License-Identifier: Apache-2.0
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { layout } from '../../main/resources/io/sluice/console/console/layout.js';

const BOX = { width: 160, height: 66 };
const LABEL = { width: 110, height: 34 };

test('in random graphs with cycles, no box or label covers another or leaves the map', () => {
  let seed = 1;
  const random = (/** @type {number} */ below) => (seed = (seed * 48_271) % 2_147_483_647) % below;
  for (let graph = 0; graph < 100; graph++) {
    const ids = Array.from({ length: 2 + random(20) }, (_, i) => String(i));
    const pick = () => ids[random(ids.length)];
    const links = Array.from({ length: 2 * ids.length }, () => ({ from: pick(), to: pick() }));

    const { boxes, arrows, width, height } = layout(ids, links.filter(({ from, to }) => from !== to), BOX, LABEL);

    const all = [
      ...[...boxes.values()].map((point) => ({ ...point, ...BOX })),
      ...arrows.map(({ label }) => ({ ...label, ...LABEL })),
    ];
    for (const [i, a] of all.entries()) {
      const inside = a.x + a.width <= width && a.y - a.height / 2 >= -1 && a.y + a.height / 2 <= height + 1;
      const covered = all.slice(i + 1).some((b) => a.x === b.x && Math.abs(a.y - b.y) < (a.height + b.height) / 2);
      assert.ok(inside, `graph ${graph}: ${i} is outside`);
      assert.ok(!covered, `graph ${graph}: ${i} is covered`);
    }
  }
});
