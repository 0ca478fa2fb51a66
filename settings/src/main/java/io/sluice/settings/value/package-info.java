/* SPDX-License-Identifier: Apache-2.0 */
/** The values that settings share with logins and ACLs: secrets, principals and blocks of addresses. */
package io.sluice.settings.value;
