/* SPDX-License-Identifier: Apache-2.0 */
/** The figures of all topics and groups at once, so that they can be sorted, and their history of the last hour. */
package io.sluice.http.overview;
