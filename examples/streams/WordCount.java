/* SPDX-License-Identifier: Apache-2.0 */
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KGroupedStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.TimeWindows;

/** Counts words with Kafka Streams, in total and per minute. Arguments: a file of settings, and an optional prefix of all topics. */
public class WordCount {
    public static void main(String[] args) throws IOException {
        var settings = new Properties();
        try (Reader file = Files.newBufferedReader(Path.of(args[0]))) {
            settings.load(file);
        }
        var streams = new KafkaStreams(topology(args.length > 1 ? args[1] : ""), settings);
        Runtime.getRuntime().addShutdownHook(new Thread(streams::close));
        streams.start();
    }

    private static Topology topology(String prefix) {
        var builder = new StreamsBuilder();
        KTable<String, String> dictionary = builder.table(prefix + "dictionary");
        KGroupedStream<String, String> words = builder.<String, String>stream(prefix + "lines")
                .flatMapValues(line -> List.of(line.toLowerCase(Locale.ROOT).split("\\P{L}+")))
                .filterNot((key, word) -> word.isEmpty())
                .groupBy((key, word) -> word, Grouped.as("words"));

        words.count()
                .leftJoin(dictionary, (count, kind) -> kind == null ? count.toString() : count + " (" + kind + ")")
                .toStream()
                .to(prefix + "word-counts");

        words.windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(1)))
                .count()
                .toStream((word, count) -> word.key() + "@" + word.window().startTime())
                .mapValues(count -> count.toString())
                .to(prefix + "word-counts-per-minute");

        return builder.build();
    }
}
