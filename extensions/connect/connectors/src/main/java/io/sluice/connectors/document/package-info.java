/* SPDX-License-Identifier: Apache-2.0 */
/** What the sinks for Elasticsearch and MongoDB share: they keep sources apart, and remember warnings. */
package io.sluice.connectors.document;
