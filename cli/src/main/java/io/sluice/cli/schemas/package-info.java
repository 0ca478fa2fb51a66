/* SPDX-License-Identifier: Apache-2.0 */
/** {@code sluice schemas}, and the schemas for {@code produce} and {@code consume}. */
package io.sluice.cli.schemas;
