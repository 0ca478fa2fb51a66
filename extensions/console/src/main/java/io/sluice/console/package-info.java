/* SPDX-License-Identifier: Apache-2.0 */
/** The routes that serve the pages of the console. */
package io.sluice.console;
