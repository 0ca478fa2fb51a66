/* SPDX-License-Identifier: Apache-2.0 */
/** The program {@code sluice}, and the list of its commands. */
package io.sluice.cli;
