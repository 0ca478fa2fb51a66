/* SPDX-License-Identifier: Apache-2.0 */
/** One partition in a whole backup: pinning its log, uploading what is new, and reading it back. */
package io.sluice.log.backup;
