/* SPDX-License-Identifier: Apache-2.0 */
/** What the WebSocket needs to know of SQL, which is a service in another module. */
package io.sluice.http.query;
