/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice schemas}. */
package io.sluice.cli.schemas;
