/* SPDX-License-Identifier: Apache-2.0 */
/** What a node does for its Connect worker: its settings, its plugins, the stored connectors, restarts of tasks. */
package io.sluice.connect.service;
