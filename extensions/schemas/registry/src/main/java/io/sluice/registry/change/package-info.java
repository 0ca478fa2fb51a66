/* SPDX-License-Identifier: Apache-2.0 */
/** Changes of the registry: their way to the leader of its topic, and how they are decided there. */
package io.sluice.registry.change;
