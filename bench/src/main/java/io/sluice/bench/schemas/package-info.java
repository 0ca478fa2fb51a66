/* SPDX-License-Identifier: Apache-2.0 */
/** The load programs of {@code schemas.sh}: what checking, decoding and registering cost. */
package io.sluice.bench.schemas;
