/* SPDX-License-Identifier: Apache-2.0 */
/** The part of the cluster's metadata that security reads. */
package io.sluice.security.image;
