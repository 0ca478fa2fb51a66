/* SPDX-License-Identifier: Apache-2.0 */
/** The encoding {@code schema}: records to JSON for readers, and JSON to records for producers. */
package io.sluice.registry.encoding;
