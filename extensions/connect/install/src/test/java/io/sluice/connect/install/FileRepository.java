/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import static io.sluice.connect.install.Samples.text;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A Maven repository in a folder, and settings with a mirror for every repository, so that no test can reach another. */
record FileRepository(Machine machine) {
    /** @param dependencies {@code GROUP:ARTIFACT:VERSION[:SCOPE]} */
    Path publish(String coordinates, byte[] jar, String... dependencies) throws Exception {
        StringBuilder pom = new StringBuilder("<project><modelVersion>4.0.0</modelVersion>");
        pom.append(elements(coordinates)).append("<dependencies>");
        for (String dependency : dependencies) {
            pom.append("<dependency>").append(elements(dependency)).append("</dependency>");
        }
        String[] parts = coordinates.split(":", -1);
        String file = "repository/%s/%s/%s/%2$s-%3$s".formatted(parts[0].replace('.', '/'), parts[1], parts[2]);
        write(file + ".pom", text(pom + "</dependencies></project>"));
        return write(file + ".jar", jar);
    }

    String url() {
        return machine.path("repository").toUri().toString();
    }

    String settings(String mirror, String more) throws IOException {
        String xml = """
                <settings>
                  <localRepository>%s</localRepository>
                  <mirrors><mirror><id>company</id><mirrorOf>*</mirrorOf><url>%s</url></mirror></mirrors>
                  %s
                </settings>
                """.formatted(machine.path("local"), mirror, more);
        return machine.write("settings.xml", text(xml)).toString();
    }

    private static String elements(String coordinates) {
        String[] parts = coordinates.split(":", -1);
        return "<groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"
                        .formatted(parts[0], parts[1], parts[2])
                + (parts.length > 3 ? "<scope>" + parts[3] + "</scope>" : "");
    }

    private Path write(String name, byte[] content) throws IOException, NoSuchAlgorithmException {
        byte[] checksum = MessageDigest.getInstance("SHA-1").digest(content);
        machine.write(name + ".sha1", text(HexFormat.of().formatHex(checksum)));
        return machine.write(name, content);
    }
}
