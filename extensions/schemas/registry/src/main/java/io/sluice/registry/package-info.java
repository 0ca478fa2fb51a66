/* SPDX-License-Identifier: Apache-2.0 */
/** The schema registry of a node. */
package io.sluice.registry;
