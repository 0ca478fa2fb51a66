/* SPDX-License-Identifier: Apache-2.0 */
/** The registry as programs outside a node reach it: over HTTP. */
package io.sluice.schemas.client;
