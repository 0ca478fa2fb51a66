/* SPDX-License-Identifier: Apache-2.0 */
/** The rules of security that need a running node. */
package io.sluice.node.security;
