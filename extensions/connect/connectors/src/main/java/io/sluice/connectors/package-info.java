/* SPDX-License-Identifier: Apache-2.0 */
/** What the connectors share. */
package io.sluice.connectors;
