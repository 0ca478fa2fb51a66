/* SPDX-License-Identifier: Apache-2.0 */
/** Installs plugins for Connect. */
package io.sluice.connect.install;
