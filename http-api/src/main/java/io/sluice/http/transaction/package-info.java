/* SPDX-License-Identifier: Apache-2.0 */
/** Transactions over HTTP. One request is one transaction, and the node that receives it acts as its producer ({@code io.sluice.node.produce}). */
package io.sluice.http.transaction;
