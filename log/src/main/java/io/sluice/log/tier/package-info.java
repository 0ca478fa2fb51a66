/* SPDX-License-Identifier: Apache-2.0 */
/** A log's history in an object store: the formats, the uploads, and the cache through which it is read. See docs/internals/tiering.md. */
package io.sluice.log.tier;
