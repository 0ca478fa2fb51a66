/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import io.sluice.sql.SqlException;
import io.sluice.sql.broker.RequestException.Reason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/**
 * The user behind one request. These checks give a quick and clear answer; what protects the data is that each client
 * has the user's own login.
 */
public final class Caller {
    private final String principal;
    private final String login;
    private final Client client;

    /** A statement asks for each topic several times. */
    private Map<String, TopicDescription> described;

    private Optional<Known> known;

    /** @param login see {@code Origin} */
    public Caller(String principal, String login, Client client, Known known) {
        this.principal = principal;
        this.login = login;
        this.client = client;
        this.described = client.described(known.metadata());
        this.known = Optional.of(known);
    }

    public String principal() {
        return principal;
    }

    public String login() {
        return login;
    }

    public Client client() {
        return client;
    }

    /** From now on the broker is asked, because the request may have changed something. */
    public void forget() {
        described = new HashMap<>();
        known = Optional.empty();
    }

    /** Empty if the broker must be asked. */
    public Optional<Long> catalogEnd() {
        return known.map(Known::catalogEnd);
    }

    /** Of the committed records in each partition. Empty if the broker must be asked. */
    public Optional<List<Long>> ends(TopicDescription topic) {
        return known.map(node -> node.ends().get(Client.id(topic)))
                .filter(ends -> ends.size() == topic.partitions().size());
    }

    /** @throws SqlException if the topic does not exist */
    public TopicDescription require(AclOperation operation, String topic) {
        return ifExists(operation, topic).orElseThrow(() -> new SqlException("The topic " + topic + " does not exist"));
    }

    /** Empty if the topic does not exist. */
    public Optional<TopicDescription> ifExists(AclOperation operation, String topic) {
        try {
            Optional<TopicDescription> found = Optional.ofNullable(
                    described.computeIfAbsent(topic, name -> client.topic(name).orElse(null)));
            if (found.isPresent() && !found.get().authorizedOperations().contains(operation)) {
                throw lacks(operation, topic);
            }
            return found;
        } catch (TopicAuthorizationException hidden) {
            throw lacks(operation, topic);
        }
    }

    public void create(NewTopic topic) {
        try {
            client.create(topic);
        } catch (TopicAuthorizationException denied) {
            throw lacks(AclOperation.CREATE, topic.name());
        }
    }

    /** Whether the user may change what others have defined. */
    public boolean isAdministrator() {
        DescribeClusterOptions options = new DescribeClusterOptions().includeAuthorizedOperations(true);
        Set<AclOperation> allowed =
                Client.await(client.admin().describeCluster(options).authorizedOperations());
        return allowed != null && allowed.contains(AclOperation.ALTER);
    }

    /** @param what as in "the query X" */
    public void requireOwner(String owner, String what) {
        if (!owner.equals(principal) && !isAdministrator()) {
            throw new RequestException(
                    Reason.FORBIDDEN,
                    principal + " does not own " + what + ", and needs the right ALTER on the cluster");
        }
    }

    private RequestException lacks(AclOperation operation, String topic) {
        return new RequestException(
                Reason.FORBIDDEN, principal + " needs the right " + operation + " on the topic " + topic);
    }
}
