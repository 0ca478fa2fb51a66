/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.settings.Mirror;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Repository;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.building.SettingsProblem;
import org.apache.maven.settings.crypto.DefaultSettingsDecrypter;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.eclipse.aether.RepositorySystemSession.SessionBuilder;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.repository.ProxySelector;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.eclipse.aether.util.repository.DefaultAuthenticationSelector;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;
import org.eclipse.aether.util.repository.DefaultProxySelector;
import org.eclipse.aether.util.repository.JreProxySelector;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/** The user's {@code settings.xml}, so that the installer reaches repositories wherever {@code mvn} does. */
final class MavenSettings {
    private static final String CENTRAL = "https://repo.maven.apache.org/maven2";
    private static final String LAYOUT = "default";

    private final Path home = Path.of(System.getProperty("user.home"));
    private final Path file;
    private final Settings settings;

    /** @param named replaces {@code ~/.m2/settings.xml} */
    MavenSettings(Optional<Path> named) throws IOException {
        file = named.orElse(home.resolve(".m2/settings.xml"));
        if (named.isPresent() && !Files.isRegularFile(file)) {
            throw InstallFailure.usage("--maven-settings: " + file + " is not a file");
        }
        DefaultSettingsBuildingRequest request = new DefaultSettingsBuildingRequest();
        request.setUserSettingsFile(file.toFile());
        request.setSystemProperties(System.getProperties());
        global().ifPresent(global -> request.setGlobalSettingsFile(global.toFile()));
        try {
            settings = new DefaultSettingsBuilderFactory()
                    .newInstance()
                    .build(request)
                    .getEffectiveSettings();
        } catch (SettingsBuildingException invalid) {
            throw InstallFailure.usage(describe(invalid));
        }
    }

    /** The settings of an installed Maven, for all users. */
    private static Optional<Path> global() {
        return Stream.of(System.getenv("MAVEN_HOME"), System.getenv("M2_HOME"), "/usr/share/maven")
                .filter(maven -> maven != null && !maven.isEmpty())
                .map(maven -> Path.of(maven, "conf", "settings.xml"))
                .filter(Files::isReadable)
                .findFirst();
    }

    /** The parser's own message quotes the text around the error, which may be a password. */
    private static String describe(SettingsBuildingException invalid) throws IOException {
        SettingsProblem problem = invalid.getProblems().stream()
                .filter(found -> found.getSeverity() != SettingsProblem.Severity.WARNING)
                .findFirst()
                .orElseThrow();
        if (problem.getException() instanceof EOFException) {
            return problem.getSource() + " is empty or cut off; correct the file";
        } else if (problem.getLineNumber() <= 0) {
            return problem.getSource() + ": " + problem.getMessage();
        }
        byte[] bytes = Files.readAllBytes(Path.of(problem.getSource()));
        return new String(bytes, StandardCharsets.ISO_8859_1).contains("<\0")
                ? problem.getSource() + " is saved as UTF-16; save it as UTF-8"
                : problem.getSource() + ", line " + problem.getLineNumber() + ": is not valid XML; correct the file";
    }

    Path file() {
        return file;
    }

    /** Empty if the user has no home to keep downloads in, as in some containers. */
    Optional<Path> localRepository() {
        String named = System.getProperty("maven.repo.local", settings.getLocalRepository());
        if (named != null && !named.isBlank()) {
            return Optional.of(Path.of(named).toAbsolutePath());
        }
        Path standard = home.resolve(".m2/repository");
        return Files.isWritable(Files.exists(standard) ? standard : home) ? Optional.of(standard) : Optional.empty();
    }

    /** Those of the active profiles, then Maven Central; mirrors are not applied yet. */
    List<RemoteRepository> repositories() {
        Map<String, String> addresses = new LinkedHashMap<>();
        for (Profile profile : settings.getProfiles()) {
            if (settings.getActiveProfiles().contains(profile.getId())
                    || (profile.getActivation() != null
                            && profile.getActivation().isActiveByDefault())) {
                for (Repository repository : profile.getRepositories()) {
                    addresses.put(repository.getId(), repository.getUrl());
                }
            }
        }
        addresses.putIfAbsent("central", CENTRAL);
        return addresses.entrySet().stream()
                .map(address -> new RemoteRepository.Builder(address.getKey(), LAYOUT, address.getValue()).build())
                .toList();
    }

    void configure(SessionBuilder session) {
        String masterPassword = home.resolve(".m2/settings-security.xml").toString();
        SettingsDecryptionResult decrypted = new DefaultSettingsDecrypter(
                        new DefaultSecDispatcher(new DefaultPlexusCipher(), Map.of(), masterPassword))
                .decrypt(new DefaultSettingsDecryptionRequest(settings));
        DefaultAuthenticationSelector logins = new DefaultAuthenticationSelector();
        for (Server server : decrypted.getServers()) {
            logins.add(server.getId(), login(server.getUsername(), server.getPassword()));
        }
        DefaultMirrorSelector mirrors = new DefaultMirrorSelector();
        for (Mirror mirror : settings.getMirrors()) {
            mirrors.add(mirror.getId(), mirror.getUrl(), LAYOUT, false, mirror.isBlocked(), mirror.getMirrorOf(), "*");
        }
        session.setOffline(settings.isOffline())
                .setAuthenticationSelector(logins)
                .setMirrorSelector(mirrors)
                .setProxySelector(proxies(decrypted));
    }

    /** Without a proxy in the file, those of the JVM apply ({@code -Dhttps.proxyHost}). */
    private ProxySelector proxies(SettingsDecryptionResult decrypted) {
        if (settings.getActiveProxy() == null) {
            return new JreProxySelector();
        }
        DefaultProxySelector proxies = new DefaultProxySelector();
        for (var proxy : decrypted.getProxies()) {
            if (proxy.isActive()) {
                Authentication login = login(proxy.getUsername(), proxy.getPassword());
                proxies.add(
                        new Proxy(proxy.getProtocol(), proxy.getHost(), proxy.getPort(), login),
                        proxy.getNonProxyHosts());
            }
        }
        return proxies;
    }

    private static Authentication login(String user, String password) {
        return new AuthenticationBuilder()
                .addUsername(user)
                .addPassword(password)
                .build();
    }
}
