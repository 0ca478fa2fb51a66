/* SPDX-License-Identifier: Apache-2.0 */
/** Sends logins and patterns, reads the alerts, and checks them. */
package fraud;
