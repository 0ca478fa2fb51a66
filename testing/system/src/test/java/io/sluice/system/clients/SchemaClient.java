/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

/** The libraries that write and read records with schemas. */
enum SchemaClient {
    CONFLUENT_JS,
    CONFLUENT_PYTHON,
    KAFKAJS,
    SLUICE_JS
}
