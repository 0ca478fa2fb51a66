/* SPDX-License-Identifier: Apache-2.0 */
/** Grants: signed tokens with which an application lets one of its customers use a small part of its rights. */
package io.sluice.http.grant;
