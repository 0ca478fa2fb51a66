/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import org.apache.kafka.common.acl.AclOperation;

/** What a query or a connector needs on one topic. */
record TopicRight(AclOperation operation, String topic) {
    @Override
    public String toString() {
        return operation + " on the topic " + topic;
    }
}
