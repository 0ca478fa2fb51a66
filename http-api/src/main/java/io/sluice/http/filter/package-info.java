/* SPDX-License-Identifier: Apache-2.0 */
/** The filter language: an expression over key, value, headers, partition and the JSON of a value ({@code docs/reference/filters.md}). */
package io.sluice.http.filter;
