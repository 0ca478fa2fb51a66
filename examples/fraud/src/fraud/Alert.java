/* SPDX-License-Identifier: Apache-2.0 */
package fraud;

/** A match of a login and a pattern, with their numbers in the {@link Input}. */
record Alert(long login, long pattern, String account, String address, String reason) {}
