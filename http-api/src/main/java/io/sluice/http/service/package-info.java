/* SPDX-License-Identifier: Apache-2.0 */
/** How a service adds its routes to the HTTP server. */
package io.sluice.http.service;
