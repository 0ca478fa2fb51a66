/* SPDX-License-Identifier: Apache-2.0 */
/** The resources and logins of engines, such as Connect's worker, and of their jobs. */
package io.sluice.security.engine;
