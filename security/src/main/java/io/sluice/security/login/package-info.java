/* SPDX-License-Identifier: Apache-2.0 */
/** The SASL exchanges, and the checks of passwords and tokens. */
package io.sluice.security.login;
