/* SPDX-License-Identifier: Apache-2.0 */
/** The audit log, and the log lines of refusals. */
package io.sluice.security.audit;
