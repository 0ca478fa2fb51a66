/* SPDX-License-Identifier: Apache-2.0 */
/** Passes HTTP requests from a node to one of its engines. */
package io.sluice.engine.proxy;
