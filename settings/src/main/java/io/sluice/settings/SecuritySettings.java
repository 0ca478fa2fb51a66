/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import io.sluice.settings.value.AddressBlock;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings for TLS, authentication and authorization. They are validated together with the {@link BrokerSettings}. */
public final class SecuritySettings {
    /** The listener name of the HTTP server. */
    public static final String HTTP = "http";

    /** The listener name of the port for traffic between nodes. */
    public static final String CLUSTER = "cluster";

    /** The listener name of the MQTT port without TLS. */
    public static final String MQTT = "mqtt";

    /** The listener name of the MQTT port with TLS. */
    public static final String MQTTS = "mqtts";

    private static final String AUTHORIZER = "authorizer.class.name";
    private static final String INTER_BROKER_NAME = "inter.broker.listener.name";
    private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";

    private final BrokerSettings settings;
    private final List<ListenerSettings> kafka;
    private final ListenerSettings http;
    private final ListenerSettings cluster;
    private final List<ListenerSettings> mqtt;
    private final String interBrokerListener;
    private final boolean authorizes;
    private final boolean allowsEveryoneIfNoAcl;
    private final Set<Principal> superUsers;
    private final boolean isNew;
    private final Map<String, Map<String, Secret>> passwords = new HashMap<>();

    SecuritySettings(BrokerSettings settings, boolean https, Findings findings) {
        this.settings = settings;
        ProtocolMap protocols = new ProtocolMap(settings.string(ProtocolMap.KEY), findings);
        this.kafka = settings.listeners().stream()
                .map(listener -> new ListenerSettings(
                        listener.name(),
                        findings.attempt(() -> protocols.of(listener), SecurityProtocol.PLAINTEXT),
                        settings.values()))
                .toList();
        this.http = builtIn(HTTP, https);
        this.cluster = builtIn(CLUSTER, settings.booleanValue("sluice.cluster.tls"));
        this.mqtt = settings.mqtt().keySet().stream()
                .map(name -> builtIn(name, name.equals(MQTTS)))
                .toList();
        this.interBrokerListener = chooseInterBrokerListener(findings).name();
        this.authorizes = !settings.string(AUTHORIZER).isEmpty();
        this.allowsEveryoneIfNoAcl = settings.booleanValue("allow.everyone.if.no.acl.found");
        this.superUsers = parseSuperUsers(findings);
        this.isNew = !DataFolder.hasRun(settings.dataDirectory());
        all().forEach(listener -> passwords.putIfAbsent(listener.name(), readPasswords(listener, findings)));
        check(protocols, findings);
    }

    /** The Kafka listeners, in the order of {@code listeners}. */
    public List<ListenerSettings> kafkaListeners() {
        return kafka;
    }

    /** The MQTT ports that are turned on. */
    public List<ListenerSettings> mqttListeners() {
        return mqtt;
    }

    /** Whether the clients of this MQTT port need a password, a token or a certificate. */
    public boolean mqttRequiresLogin(String listener) {
        String choice = settings.string("sluice.mqtt.authentication");
        return listener(listener).authenticates()
                || choice.equalsIgnoreCase("required")
                || (choice.equalsIgnoreCase("auto") && kafkaAuthenticates());
    }

    /** A Kafka or MQTT listener, {@link #HTTP} or {@link #CLUSTER}. An exact match wins over one that differs in case. */
    public ListenerSettings listener(String name) {
        return find(all(), name).orElseThrow(() -> new IllegalArgumentException("no such listener: " + name));
    }

    /** The name of the Kafka listener that other nodes connect to. */
    public String interBrokerListener() {
        return interBrokerListener;
    }

    /** Whether ACLs are enforced. */
    public boolean authorizes() {
        return authorizes;
    }

    public Set<Principal> superUsers() {
        return superUsers;
    }

    public boolean allowsEveryoneIfNoAcl() {
        return allowsEveryoneIfNoAcl;
    }

    /** Whether at least one Kafka listener requires authentication. */
    public boolean kafkaAuthenticates() {
        return kafka.stream().anyMatch(ListenerSettings::authenticates);
    }

    /** Whether {@code sluice.security.open} lists this word. */
    public boolean isOpen(String what) {
        return ConfigKey.elements(settings.string("sluice.security.open")).contains(what);
    }

    public boolean clusterTls() {
        return cluster.protocol().isTls();
    }

    public boolean https() {
        return http.protocol().isTls();
    }

    /** The file with the users of a new cluster. */
    public Optional<Path> bootstrapFile() {
        return Optional.of(settings.string("sluice.security.bootstrap.file"))
                .filter(name -> !name.isEmpty())
                .map(Path::of);
    }

    /** The same as lines in a setting; it applies if there is no file. */
    public Optional<Secret> bootstrapUsers() {
        return cluster.secret("sluice.security.bootstrap.users");
    }

    /** Whether a new node was given neither first users nor a backup. The findings then name each listener that needs some. */
    public boolean lacksFirstUsers() {
        return isNew
                && settings.string("sluice.tier.restore").equalsIgnoreCase("false")
                && bootstrapFile().isEmpty()
                && bootstrapUsers().isEmpty();
    }

    /** The passwords from a JAAS text or file that a listener accepts, by user. */
    public Map<String, Secret> passwords(String listener) {
        return sources(listener, ListenerSettings.PLAIN)
                .map(source -> passwords.get(source.name()))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Map.of());
    }

    /** How a listener checks tokens; empty if it has no JWKS. */
    public Optional<TokenSettings> tokens(String listener) {
        return sources(listener, ListenerSettings.OAUTHBEARER)
                .flatMap(source -> source.tokens().stream())
                .findFirst();
    }

    /** HTTP and MQTT without settings of their own use those of a Kafka listener, so that all clients have the same users. */
    private Stream<ListenerSettings> sources(String name, String mechanism) {
        Stream<ListenerSettings> own = Stream.of(listener(name));
        return sharesLogins(name)
                ? Stream.concat(
                        own, kafka.stream().filter(one -> one.mechanisms().contains(mechanism)))
                : own;
    }

    private boolean sharesLogins(String name) {
        return name.equals(HTTP) || mqtt.stream().anyMatch(one -> one.name().equals(name));
    }

    private List<ListenerSettings> all() {
        return Stream.of(kafka, List.of(http, cluster), mqtt)
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<ListenerSettings> find(List<ListenerSettings> listeners, String name) {
        return listeners.stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .max(Comparator.comparing(one -> one.name().equals(name)));
    }

    private ListenerSettings builtIn(String name, boolean tls) {
        return new ListenerSettings(name, tls ? SecurityProtocol.SSL : SecurityProtocol.PLAINTEXT, settings.values());
    }

    private ListenerSettings chooseInterBrokerListener(Findings findings) {
        String name = Objects.requireNonNullElse(settings.string(INTER_BROKER_NAME), "");
        String protocol = settings.string(INTER_BROKER_PROTOCOL);
        List<ListenerSettings> matching = kafka.stream()
                .filter(one -> one.protocol().name().equalsIgnoreCase(protocol))
                .toList();
        Optional<ListenerSettings> chosen = name.isEmpty()
                ? find(matching, protocol).or(() -> matching.stream().findFirst())
                : find(kafka, name);
        ListenerSettings listener = chosen.orElse(kafka.get(0));
        if (!name.isEmpty() && chosen.isEmpty()) {
            String finding = INTER_BROKER_NAME + "=" + name + ": there is no such listener";
            if (isAllPlain()) {
                findings.warn(finding + "; the nodes use " + listener.name());
            } else {
                findings.refuse(finding);
            }
        }
        if (settings.values().containsKey(INTER_BROKER_PROTOCOL) && !matching.contains(listener)) {
            findings.refuse(INTER_BROKER_PROTOCOL + "=" + protocol + ": "
                    + (name.isEmpty()
                            ? "no listener has this protocol"
                            : "contradicts " + INTER_BROKER_NAME + "; set only one of them"));
        }
        return listener;
    }

    private boolean isAllPlain() {
        return kafka.stream().allMatch(one -> one.protocol() == SecurityProtocol.PLAINTEXT);
    }

    private Set<Principal> parseSuperUsers(Findings findings) {
        String list = settings.string("super.users");
        List<Optional<Principal>> users = Arrays.stream(list.split(";"))
                .map(String::trim)
                .filter(text -> !text.isEmpty())
                .map(Principal::parse)
                .toList();
        if (users.stream().anyMatch(Optional::isEmpty)) {
            Consumer<String> report = authorizes ? findings::refuse : findings::warn;
            report.accept("super.users=" + list + ": must be like User:alice;User:bob");
        }
        return users.stream().flatMap(Optional::stream).collect(Collectors.toUnmodifiableSet());
    }

    /** As in Kafka, a JAAS text for the listener replaces the file. */
    private Map<String, Secret> readPasswords(ListenerSettings listener, Findings findings) {
        Map<String, Secret> inText = findings.attempt(listener::passwords, Map.of());
        String file = settings.string(JaasFile.KEY);
        boolean readsFile = inText.isEmpty()
                && !file.isEmpty()
                && listener.mechanisms().contains(ListenerSettings.PLAIN)
                && listener.forMechanism(ListenerSettings.PLAIN)
                        .own(ListenerSettings.JAAS)
                        .isEmpty();
        return readsFile ? JaasFile.passwords(file, listener.name(), findings) : inText;
    }

    private void check(ProtocolMap protocols, Findings findings) {
        settings.values().forEach((key, value) -> {
            ListenerChecks.checkSetting(
                    key,
                    value,
                    name -> protocols.contains(name)
                            || find(all(), name).isPresent()
                            || name.equalsIgnoreCase(MQTT)
                            || name.equalsIgnoreCase(MQTTS),
                    findings);
            if (key.endsWith(ListenerSettings.JAAS) && !value.isEmpty()) {
                findings.check(() -> JaasText.passwords(key, Secret.of(value)));
            }
        });
        for (ListenerSettings listener : all()) {
            ListenerChecks.check(listener, sharesLogins(listener.name()), findings);
            if (lacksFirstUsers()) {
                ListenerChecks.warnOfMissingUsers(
                        listener, !passwords.get(listener.name()).isEmpty(), findings);
            }
        }
        kafka.forEach(listener -> checkName(listener, findings));
        findings.check(this::checkHttp);
        if (isNew && settings.string(AUTHORIZER).startsWith("kafka.")) {
            findings.warn(
                    AUTHORIZER + ": ACLs are enforced, but those in ZooKeeper are not taken over; create them again");
        }
        if (!settings.string(JaasFile.KEY).isEmpty()
                && kafka.stream().noneMatch(one -> one.mechanisms().contains(ListenerSettings.PLAIN))) {
            findings.warn(JaasFile.KEY + ": without effect, because no listener offers PLAIN");
        }
    }

    private void checkName(ListenerSettings listener, Findings findings) {
        if (all().stream()
                .anyMatch(other ->
                        other.name().equalsIgnoreCase(listener.name()) && other.protocol() != listener.protocol())) {
            findings.refuse("listeners: the name " + listener.name()
                    + " is reserved for the settings of another port; rename this listener");
        }
    }

    private void checkHttp() {
        for (String proxy : http.list("sluice.http.proxies")) {
            if (AddressBlock.parse(proxy).isEmpty()) {
                throw new InvalidConfigException(
                        "sluice.http.proxies=" + proxy + ": must be an IP address or a block like 10.0.0.0/8");
            }
        }
        List<String> ways = http.list("sluice.http.authentication");
        String setting = "sluice.http.authentication=" + String.join(",", ways);
        if (ways.isEmpty() || (ways.size() > 1 && (ways.contains("auto") || ways.contains("none")))) {
            throw new InvalidConfigException(
                    setting + ": must be auto, none, or a list of basic, bearer and certificate");
        } else if (ways.contains("bearer") && tokens(HTTP).isEmpty()) {
            throw new InvalidConfigException(setting + ": bearer needs " + TokenSettings.URL);
        } else if (ways.contains("certificate") && http.clientAuth() == ClientAuth.NONE) {
            throw new InvalidConfigException(
                    setting + ": certificate needs HTTPS and listener.name.http.ssl.client.auth");
        }
    }
}
