/* SPDX-License-Identifier: Apache-2.0 */
/** Connect's converter for the schema registry. "To" and "from" are seen from Connect's schemas and values. */
package io.sluice.connect.worker.converter;
