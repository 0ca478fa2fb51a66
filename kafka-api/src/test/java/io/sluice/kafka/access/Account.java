/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.RawClient;
import io.sluice.security.acl.Permission;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;

/** A user, named after its ACLs. */
record Account(String name, List<Need> allowed, List<Need> denied) {
    static final String PASSWORD = "password";
    static final Account ROOT = new Account("root", List.of(), List.of());

    static Account with(List<Need> allowed, Need... denied) {
        StringBuilder name = new StringBuilder("user");
        allowed.forEach(need -> name.append("-may-").append(need));
        Stream.of(denied).forEach(need -> name.append("-not-").append(need));
        return new Account(name.toString(), allowed, List.of(denied));
    }

    Stream<CreateAclsRequestData.AclCreation> acls() {
        return Stream.concat(
                allowed.stream().map(need -> need.acl(name, Permission.ALLOW)),
                denied.stream().map(need -> need.acl(name, Permission.DENY)));
    }

    /** Connects and logs in with SASL PLAIN. */
    RawClient connect(int port) throws IOException {
        var client = new RawClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        client.call(new SaslHandshakeRequestData().setMechanism("PLAIN"), new SaslHandshakeResponseData(), (short) 1);
        byte[] token = ("\0" + name + "\0" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        var login = client.call(
                new SaslAuthenticateRequestData().setAuthBytes(token), new SaslAuthenticateResponseData(), (short) 2);
        assertThat(login.errorCode()).as("login of %s: %s", name, login).isZero();
        return client;
    }
}
