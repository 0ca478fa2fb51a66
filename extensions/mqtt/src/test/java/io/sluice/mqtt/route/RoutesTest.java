/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.log.batch.Record;
import io.sluice.log.batch.Record.Header;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.MessageProperties.UserProperty;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.InvalidConfigException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoutesTest {
    private static final Routes ROUTES = Routes.parse(
            " trucks/{key}/position = positions , trucks/{key}/commands=commands,factory/#=factory,+/{key}/x=wide,");

    private static ByteBuffer text(String text) {
        return text == null ? null : ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    private static Message plain(String topic) {
        return new Message(topic, new byte[0], 1, false, "c", MessageProperties.NONE);
    }

    private static Message thereAndBack(Routes routes, Message message) {
        Target target = routes.target(message.topic());
        ProducerRecord record = routes.record(message, target);
        return routes.message(
                target.topic(),
                new Record(0, 0, ByteBuffer.wrap(record.key()), ByteBuffer.wrap(record.value()), record.headers()));
    }

    @ParameterizedTest
    @CsvSource({
        "trucks/17/position, positions, 17, mqtt.client.id",
        "factory/a/x, factory, factory/a/x, mqtt.client.id",
        "other, mqtt, other, mqtt.client.id",
        "$app/a/x, mqtt, $app/a/x, mqtt.client.id",
        "any/a/x, wide, a, mqtt.topic mqtt.client.id"
    })
    void theFirstMatchingRouteWins(String mqttTopic, String topic, String key, String headers) {
        Target target = ROUTES.target(mqttTopic);

        assertThat(target).isEqualTo(new Target(topic, key));
        assertThat(ROUTES.record(plain(mqttTopic), target).headers())
                .extracting(Header::key)
                .containsExactly(headers.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "trucks/+/position, positions",
        "factory/a/#, factory",
        "trucks/#, positions commands wide mqtt",
        "$app/#, mqtt",
        "a/b, mqtt"
    })
    void aFilterNeedsOnlyTheTopicsThatCanMatch(String filter, String topics) {
        assertThat(ROUTES.topicsOf(new TopicFilter(filter))).containsExactly(topics.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "a/b, pattern=topic",
        "=t, must not be empty",
        "a=, empty",
        "a=b c, illegal",
        "a/#/b=t, whole last level",
        "{key}/{key}=t, once",
        "a{key}=t, whole level",
        "a/{id}=t, Braces",
        "a=__consumer_offsets, internal",
        "a=__connect_configs, internal",
        "a=_schemas, internal"
    })
    void aBadRouteIsRefusedAtTheStart(String route, String reason) {
        BrokerSettings settings = BrokerSettings.parse(Map.of(NodeRoutes.SETTING, "good=good," + route));

        assertThatThrownBy(() -> NodeRoutes.check(settings))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll(NodeRoutes.SETTING, route, reason)
                .hasMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource({
        "commands, 17, , trucks/17/commands",
        "commands, , trucks/17/commands, trucks/17/commands",
        "commands, 17, trucks/17/position, ",
        "commands, 17/a, , ",
        "commands, +, , ",
        "commands, 17, trucks/+/commands, ",
        "mqtt, trucks/17/commands, , ",
        "mqtt, , , ",
        "mqtt, '', , ",
        "wide, a, , ",
        "unrouted, a, , "
    })
    void aRecordIsDeliveredOnlyIfItRoutesBack(String topic, String key, String header, String expected) {
        List<Header> headers = header == null ? List.of() : List.of(new Header("mqtt.topic", text(header)));

        Message message = ROUTES.message(topic, new Record(0, 0, text(key), null, headers));

        assertThat(message == null ? null : message.topic()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "mqtt.qos, 3, true",
        "mqtt.qos, 1, false",
        "mqtt.retain, yes, true",
        "mqtt.retain, false, false",
        "mqtt.response.topic, a/#, true",
        "mqtt.content.type, , false",
        "note, text, false"
    })
    void aHeaderThatIsLeftOutIsReported(String name, String value, boolean dropped) {
        List<String> reports = new ArrayList<>();

        Routes.parse("", fields -> reports.add(fields.get()))
                .message("mqtt", new Record(7, 0, text("a"), null, List.of(new Header(name, text(value)))));

        assertThat(reports).hasSize(dropped ? 1 : 0).allMatch(each -> each.contains("offset=7") && each.contains(name));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a/#=all,a/b=one|true",
                "a/{key}=one,a/+=other|true",
                "a/b=one,a/#=all|false",
                "#=all,$SYS/a=own|false"
            })
    void aRouteThatAnEarlierOneShadowsIsRefusedWhenItIsEnteredButOpensWhenItIsStored(String routes, boolean refused) {
        Optional<String> problem =
                NodeRoutes.clusterSettings().get(NodeRoutes.SETTING).apply(routes);

        assertThat(problem.filter(text -> text.contains("never applies")).isPresent())
                .isEqualTo(refused);
        assertThat(Routes.parse(routes).topics()).hasSize(3);
    }

    @Test
    @DisplayName("[MQTT-3.3.2-17] [MQTT-3.3.2-18] all properties return unaltered and in order")
    void propertiesSurvive() {
        List<UserProperty> user = Stream.of(
                        "b", "a", "b", "", "mqtt.qos", "mqtt.user.mqtt.topic", "mqtt.user.", "\uFFFD")
                .map(name -> new UserProperty(name, "0" + name))
                .toList();
        var properties = new MessageProperties(1, 0xFFFF_FFFFL, "text/plain", "reply/1", new byte[] {0, -1}, user);
        var message = new Message("any/a/x", new byte[] {1}, 2, true, "\uFEFFc", properties);

        assertThat(thereAndBack(ROUTES, message)).usingRecursiveComparison().isEqualTo(message);
    }

    @Provide
    Arbitrary<String> names() {
        return joined(Arbitraries.of("a", "b", "", "$a"));
    }

    @Provide
    Arbitrary<String> filters() {
        return Combinators.combine(joined(Arbitraries.of("a", "b", "$a", "+")), Arbitraries.of("", "/#"))
                .as(String::concat);
    }

    @Provide
    Arbitrary<String> settings() {
        return Combinators.combine(filters(), Arbitraries.of("+", "{key}"), Arbitraries.of("s", "t", "mqtt"))
                .as((filter, key, topic) -> filter.replaceFirst("\\+", key) + "=" + topic)
                .list()
                .ofMaxSize(6)
                .map(routes -> String.join(",", routes));
    }

    private static Arbitrary<String> joined(Arbitrary<String> levels) {
        return levels.list()
                .ofMinSize(1)
                .ofMaxSize(3)
                .map(chosen -> String.join("/", chosen))
                .filter(text -> !text.isEmpty());
    }

    @Property(tries = 5000)
    void everyMessageIsFoundAgain(
            @ForAll("settings") String setting, @ForAll("names") String name, @ForAll("filters") String text) {
        Routes routes = Routes.parse(setting);
        TopicFilter filter = new TopicFilter(text);

        assertThat(thereAndBack(routes, plain(name)).topic()).isEqualTo(name);
        if (filter.matches(name)) {
            assertThat(routes.topicsOf(filter)).contains(routes.target(name).topic());
        }
    }

    @Provide
    Arbitrary<ByteBuffer> fields() {
        return Arbitraries.oneOf(
                        Arbitraries.of("a", "a", "", "2", "3", "-1", "4294967296", "a/#", "a\0", "é".repeat(32_768))
                                .map(RoutesTest::text),
                        Arbitraries.just(text("x".repeat(65_530))),
                        Arbitraries.just(ByteBuffer.wrap(new byte[] {(byte) 0xED, (byte) 0xA0, (byte) 0x80})),
                        Arbitraries.bytes().array(byte[].class).ofMaxSize(3).map(ByteBuffer::wrap))
                .injectNull(0.1);
    }

    @Provide
    Arbitrary<List<Header>> headers() {
        Arbitrary<String> names = Arbitraries.of(
                "mqtt.topic",
                "mqtt.qos",
                "mqtt.retain",
                "mqtt.payload.format",
                "mqtt.expiry.seconds",
                "mqtt.content.type",
                "mqtt.response.topic",
                "mqtt.correlation.data",
                "a",
                "a\0",
                "\uD800",
                "é".repeat(32_768));
        return Combinators.combine(names, fields()).as(Header::new).list().ofMaxSize(6);
    }

    @Property(tries = 1500)
    void noRecordMakesAnInvalidPacket(
            @ForAll("fields") ByteBuffer key, @ForAll("headers") List<Header> headers, @ForAll boolean routed) {
        // When
        Message message = ROUTES.message(routed ? "commands" : "mqtt", new Record(0, 0, key, null, headers));

        // Then
        if (message == null) {
            return;
        }
        MessageProperties properties = message.properties();
        List<String> strings = new ArrayList<>();
        Stream.of(message.topic(), properties.responseTopic())
                .filter(name -> name != null)
                .forEach(strings::add);
        assertThat(strings).allMatch(TopicFilter::isTopicName);
        strings.add(String.valueOf(properties.contentType()));
        properties.user().forEach(each -> strings.addAll(List.of(each.name(), each.value())));
        assertThat(strings)
                .allMatch(each -> each.getBytes(UTF_8).length <= 65_535
                        && each.codePoints().noneMatch(c -> c == 0 || c == 0xFFFD || (c >= 0xD800 && c <= 0xDFFF)));
        assertThat(message.qos()).isBetween(0, 2);
        assertThat(message.payload()).isEmpty();
        assertThat(properties.payloadFormat()).isIn(null, 0, 1);
        assertThat(properties.expirySeconds()).matches(seconds -> seconds == null || seconds >>> 32 == 0);
        assertThat(properties.correlationData() == null ? 0 : properties.correlationData().length)
                .isLessThan(65_536);
    }
}
