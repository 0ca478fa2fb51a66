/* SPDX-License-Identifier: Apache-2.0 */
/** Stored users and their credentials, the cluster's secret, logouts and revocations. */
package io.sluice.security.user;
