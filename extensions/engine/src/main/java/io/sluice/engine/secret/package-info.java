/* SPDX-License-Identifier: Apache-2.0 */
/** What a node and its engines both know about secrets in settings. It needs only the JDK. */
package io.sluice.engine.secret;
