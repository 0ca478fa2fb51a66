/* SPDX-License-Identifier: Apache-2.0 */
/** The sink for Elasticsearch and OpenSearch. */
package io.sluice.connectors.elasticsearch;
