/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Checkout;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Debian's nginx with the configuration of the manual, in which only addresses and the paths of files are replaced. */
final class Nginx implements AutoCloseable {
    private static final Path MANUAL = Checkout.file("docs/reference/proxy.md");

    /** What Debian's main file and its service would provide, but in one process and one folder. */
    private static final String MAIN_FILE = """
            daemon off;
            master_process off;
            pid nginx.pid;
            error_log stderr;
            events {}
            http {
                access_log off;
                client_body_temp_path temp;
                proxy_temp_path temp;
                fastcgi_temp_path temp;
                uwsgi_temp_path temp;
                scgi_temp_path temp;
                include sluice.conf;
            }
            """;

    private final int port = ReservedPorts.next(1).get(0);
    private final Daemon daemon;

    /** @param node as {@code HOST:PORT} */
    Nginx(Path folder, String node, TestCertificate certificate) throws IOException {
        Files.writeString(folder.resolve("example.org.crt"), certificate.certificatePem());
        Files.writeString(folder.resolve("example.org.key"), certificate.keyPem());
        Files.writeString(folder.resolve("nginx.conf"), MAIN_FILE);
        Files.writeString(
                folder.resolve("sluice.conf"),
                fromManual("nginx")
                        .replace("127.0.0.1:8080", node)
                        .replace("listen 8443", "listen 127.0.0.1:" + port)
                        .replace("/etc/nginx", folder.toString()));
        String program = Installed.folder("nginx").resolve("usr/sbin/nginx").toString();
        daemon = new Daemon("nginx", Command.of(program, "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"));
        daemon.awaiting("the port of nginx")
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());
    }

    /** The block of code below a mark. */
    static String fromManual(String mark) throws IOException {
        Matcher block = Pattern.compile("(?s)<!-- test: " + mark + " -->\n```\\w+\n(.*?)```")
                .matcher(Files.readString(MANUAL));
        assertThat(block.find()).as("%s has the block %s", MANUAL, mark).isTrue();
        return block.group(1);
    }

    /** The public address of the node, with its prefix. */
    String url() {
        return "https://localhost:" + port + "/sluice";
    }

    @Override
    public void close() {
        daemon.close();
    }
}
