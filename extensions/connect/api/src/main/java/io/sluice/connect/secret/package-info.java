/* SPDX-License-Identifier: Apache-2.0 */
/** Encrypts the secrets in a connector's settings before the worker sees them. */
package io.sluice.connect.secret;
