/* SPDX-License-Identifier: Apache-2.0 */
/** Checks a node's logs in the background, and reports their damage. The replicas repair it themselves. */
package io.sluice.scrub;
