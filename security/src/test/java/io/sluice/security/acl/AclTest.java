/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.acl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.settings.value.Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AclTest {
    private static final Resource ORDERS = Resource.topic("orders");

    private static Acl from(String host, Permission permission) {
        return new Acl(ResourcePattern.literal(ORDERS), Principal.user("a:b"), host, Operation.READ, permission);
    }

    private static byte[] bytes(Acl acl) {
        ByteWriter out = new ByteWriter();
        acl.write(out);
        return out.toBytes();
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "::1", "10.0.0.0/8", "app.example.org", "app:9092"})
    void isReadAsItWasWritten(String host) {
        Acl acl = from(host, Permission.ALLOW);

        assertThat(ByteReader.readAll(bytes(acl), Acl::read)).isEqualTo(acl);
    }

    @Test
    void aHostNameThatWasStoredInTheTypeOfThePrincipalIsRead() {
        Acl stored = Acl.allow(new Principal("User:app.example.org", "a:b"), Operation.READ, ORDERS);

        assertThat(ByteReader.readAll(bytes(stored), Acl::read)).isEqualTo(from("app.example.org", Permission.ALLOW));
    }

    @ParameterizedTest
    @CsvSource({"app.example.org,DENY", "'',ALLOW", "10.0.0.0/33,ALLOW"})
    void aDenyWithAHostNameAndAMalformedBlockAreRefused(String host, Permission permission) {
        assertThatIllegalArgumentException().isThrownBy(() -> from(host, permission));
    }
}
