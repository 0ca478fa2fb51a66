/* SPDX-License-Identifier: Apache-2.0 */
/** A bucket of Amazon S3, or of a server that is compatible with it, as the store of tiered topics. */
package io.sluice.s3;
