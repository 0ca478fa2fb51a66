/* SPDX-License-Identifier: Apache-2.0 */
/** Carries out the statements of a request on the cluster, with the rights of its caller, and describes the results as JSON. */
package io.sluice.sql.statement;
