/* SPDX-License-Identifier: Apache-2.0 */
/** The source and the sink for MongoDB. */
package io.sluice.connectors.mongodb;
