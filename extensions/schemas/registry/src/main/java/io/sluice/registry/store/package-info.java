/* SPDX-License-Identifier: Apache-2.0 */
/** The topic {@code _schemas}, and the image that each node builds from it. */
package io.sluice.registry.store;
