/* SPDX-License-Identifier: Apache-2.0 */
/** Avro. Its library parses, prints and compares schemas. Records are converted here, within limits and without objects in between. */
package io.sluice.schemas.avro;
