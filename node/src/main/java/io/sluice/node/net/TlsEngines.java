/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.net;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import io.sluice.security.tls.TlsMaterial;
import io.sluice.security.tls.TlsSource;
import io.sluice.settings.InvalidConfigException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the engines of one listener from its current certificates, with BoringSSL where possible. Thread-safe. */
public final class TlsEngines {
    private static final Logger LOG = LoggerFactory.getLogger(TlsEngines.class);
    private static final String ENGINE = "sluice.tls.engine";
    private static final int TLS13_SUITES = 3;

    /** Netty's own list includes suites without forward secrecy. */
    private static final List<String> DEFAULT_SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256");

    private final TlsSource source;
    private final boolean nativeLoaded;
    private TlsMaterial material;
    private Optional<Contexts> contexts = Optional.empty();

    private record Contexts(SslContext server, SslContext client) {}

    /** @throws InvalidConfigException if the settings demand BoringSSL and it can't be used */
    public TlsEngines(TlsSource source) {
        this.source = source;
        String choice = source.settings().string(ENGINE).toLowerCase(Locale.ROOT);
        nativeLoaded = !choice.equals("jdk") && !runsOnMusl() && OpenSsl.isAvailable();
        if (contexts().isEmpty() && choice.equals("boringssl")) {
            throw new InvalidConfigException(ENGINE + "=boringssl: BoringSSL does not support "
                    + (nativeLoaded
                            ? "the settings of the listener "
                                    + source.settings().name()
                            : "this system") + "; use auto or jdk");
        }
    }

    /** Refuses what the constructor would refuse. It loads the native library only if the settings demand it. */
    public static void check(TlsSource source) {
        if (source.settings().string(ENGINE).equalsIgnoreCase("boringssl")) {
            var unused = new TlsEngines(source);
        }
    }

    /** With musl (Alpine Linux), even an attempt to load the library can crash the process. */
    private static boolean runsOnMusl() {
        try (Stream<String> mapped = Files.lines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1)) {
            return mapped.anyMatch(line -> line.contains("/ld-musl-") || line.contains("/libc.musl-"));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    public TlsSource source() {
        return source;
    }

    /** The implementation that new connections get. */
    public String name() {
        return contexts().isPresent() ? "BoringSSL" : "JDK";
    }

    /** @param handshakes runs the expensive steps of the handshake */
    public SslHandler server(ByteBufAllocator allocator, Executor handshakes) {
        return contexts()
                .map(both -> both.server().newHandler(allocator, handshakes))
                .orElseGet(() -> new SslHandler(source.serverEngine(), handshakes));
    }

    /** For a connection to another node. */
    public SslHandler client(ByteBufAllocator allocator, String host, int port) {
        return contexts()
                .map(both -> both.client().newHandler(allocator, host, port))
                .orElseGet(() -> new SslHandler(source.clientEngine(host, port)));
    }

    /** New material gets new contexts, so no session can be resumed with a certificate that is no longer trusted. */
    private synchronized Optional<Contexts> contexts() {
        TlsMaterial current = source.material();
        if (nativeLoaded && !current.equals(material)) {
            material = current;
            try {
                contexts = Optional.of(createContexts());
            } catch (SSLException | RuntimeException e) {
                LOG.warn(
                        "the listener {} can't use BoringSSL: {}",
                        source.settings().name(),
                        e.getMessage());
                contexts = Optional.empty();
            }
        }
        return contexts;
    }

    private Contexts createContexts() throws SSLException {
        String algorithm = material.chain().get(0).getPublicKey().getAlgorithm();
        if (!algorithm.equals("RSA") && !algorithm.equals("EC")) {
            throw new SSLException(algorithm + " keys are not supported");
        }
        // The names of TLS 1.3 suites have no key exchange, and so no "WITH".
        long modern = source.cipherSuites().stream()
                .filter(suite -> !suite.contains("_WITH_"))
                .distinct()
                .count();
        if (!source.cipherSuites().isEmpty() && source.protocols().contains("TLSv1.3") && modern < TLS13_SUITES) {
            throw new SSLException("it can't turn off cipher suites of TLS 1.3, as ssl.cipher.suites demands");
        }
        ClientAuth clientAuth = switch (source.settings().clientAuth()) {
            case NONE -> ClientAuth.NONE;
            case REQUESTED -> ClientAuth.OPTIONAL;
            case REQUIRED -> ClientAuth.REQUIRE;
        };
        return new Contexts(
                build(SslContextBuilder.forServer(material.keyManagers()).clientAuth(clientAuth)),
                build(SslContextBuilder.forClient()
                        .keyManager(material.keyManagers())
                        .endpointIdentificationAlgorithm(source.endpointIdentification())));
    }

    private SslContext build(SslContextBuilder builder) throws SSLException {
        return builder.sslProvider(SslProvider.OPENSSL)
                .trustManager(material.trustManagers())
                .protocols(source.protocols())
                .ciphers(source.cipherSuites().isEmpty() ? DEFAULT_SUITES : source.cipherSuites())
                .build();
    }
}
