// SPDX-License-Identifier: Apache-2.0
/** The dialog that deletes a connector. */
import { connect, connectorPath, pause } from './connect-api.js';
import { dropStatements, leavesSlot } from './connector-presets.js';
import { announce, h } from './dom.js';
import { confirmed } from './forms.js';
import { samples } from './samples.js';

const STOP_MS = 30_000;
const POLL_MS = 200;

/** Connect keeps the offsets of a deleted connector, and a new one of that name would skip its snapshot. @param {string} name */
async function deleteOffsets(name) {
  await connect('PUT', connectorPath(name, '/stop'));
  for (const end = Date.now() + STOP_MS; Date.now() < end; await pause(POLL_MS)) {
    const { connector, tasks } = await connect('GET', connectorPath(name, '/status'));
    if (connector.state === 'STOPPED' && !tasks.length) break;
  }
  await connect('DELETE', connectorPath(name, '/offsets'));
}

/** @param {string} name */
function slotWarning(name) {
  const box = h('div', { class: 'form' }, h('p', { class: 'warnings' }, 'PostgreSQL keeps its log for the replication slot until the disk is full. Unless a new connector continues, drop the slot afterwards.'));
  // the warning is enough for a user who may not read the settings
  connect('GET', connectorPath(name, '/config')).then((config) => box.append(h('pre', { class: 'commands' }, dropStatements(config))), () => {});
  return box;
}

/** @param {import('./connector-state.js').Connector} connector */
export function deleteConnector({ name, class: plugin }) {
  const keep = h('input', { type: 'checkbox' });
  confirmed(`Delete ${name}?`, name, 'Delete connector', [
    h('p', null, 'This deletes the connector ', h('strong', null, name), ' with its settings and its offsets. Its topics stay.'),
    h('label', { class: 'check wrapped' }, keep, 'Keep the offsets, so that a new connector of this name continues here'),
    leavesSlot(plugin) && slotWarning(name),
  ], async (go) => {
    // a connector must be deletable when its plugin or its database is gone
    const failure = keep.checked ? null : await deleteOffsets(name).then(() => null, (error) => error);
    await connect('DELETE', connectorPath(name));
    announce(failure ? `${name} was deleted, but its offsets remain: ${failure.message}` : `${name} was deleted.`, failure && 'bad');
    go('#/connectors');
    await samples.look();
  });
}
