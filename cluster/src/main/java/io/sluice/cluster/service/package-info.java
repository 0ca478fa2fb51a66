/* SPDX-License-Identifier: Apache-2.0 */
/** How a service or a protocol becomes part of a node. */
package io.sluice.cluster.service;
