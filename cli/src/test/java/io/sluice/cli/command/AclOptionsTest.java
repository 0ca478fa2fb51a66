/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class AclOptionsTest {
    @Test
    void denyGrantsNothing() {
        assertThat(acls("User:ann --deny --operation read --topic pay"))
                .containsExactly("User:ann DENY READ TOPIC pay");
    }

    @Test
    void eachResourceGetsOnlyTheOperationsOfItsRole() {
        assertThat(acls("ann --producer --consumer --topic t --group g --transactional-id x"))
                .containsExactlyInAnyOrder(
                        "User:ann ALLOW READ TOPIC t",
                        "User:ann ALLOW WRITE TOPIC t",
                        "User:ann ALLOW CREATE TOPIC t",
                        "User:ann ALLOW DESCRIBE TOPIC t",
                        "User:ann ALLOW READ GROUP g",
                        "User:ann ALLOW WRITE TRANSACTIONAL_ID x",
                        "User:ann ALLOW DESCRIBE TRANSACTIONAL_ID x");
    }

    private static List<String> acls(String words) {
        return CommandLine.populateCommand(new AclOptions(), words.split(" ", -1)).bindings().stream()
                .map(acl -> String.join(
                        " ",
                        acl.entry().principal(),
                        acl.entry().permissionType().name(),
                        acl.entry().operation().name(),
                        acl.pattern().resourceType().name(),
                        acl.pattern().name()))
                .toList();
    }
}
