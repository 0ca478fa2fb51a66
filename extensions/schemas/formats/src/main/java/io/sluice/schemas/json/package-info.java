/* SPDX-License-Identifier: Apache-2.0 */
/** JSON Schema. Each draft is rewritten in the keywords of 2020-12, which compatibility and validation then read. */
package io.sluice.schemas.json;
