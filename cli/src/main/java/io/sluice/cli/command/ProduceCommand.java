/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.settings.SavedText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice produce TOPIC [FILE]}: one record a line, which is its value ({@link TextLines}) or all of it in JSON ({@link JsonLine}). */
@Command(
        name = "produce",
        description = "Write lines to a topic, one record a line.",
        footer = {
            "",
            "Copy a topic, with keys, headers, timestamps and partitions:",
            "  sluice consume orders --json > orders.jsonl",
            "  sluice produce copy-of-orders orders.jsonl --format json"
        })
public final class ProduceCommand implements Callable<Integer> {
    private static final String VALUE = "value";
    private static final String JSON = "json";
    private static final String NOTHING = "; nothing was written";
    private static final int MAX_LINE_BYTES = 256 << 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Connection connection;

    @Mixin
    private TextLines text;

    @Mixin
    private SchemaEncoder encoder;

    @Parameters(
            index = "0",
            paramLabel = "TOPIC",
            description = "The topic. If it is missing, the broker creates it (auto.create.topics.enable).")
    private String topic;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to read. Default, and \"-\": standard input.")
    private String file;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "What a line is: value (default), the value of a record; or json, a record as consume --json"
                    + " prints it. In JSON, only \"value\" is required.")
    private String format;

    @Option(
            names = "--json",
            description = "Print the result as JSON. Without --format, input that looks like the output of consume"
                    + " --json is read as with --format json.")
    private boolean json;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "KEY=VALUE",
            description = "Add a header to every record. Can be repeated.")
    private Map<String, String> headers = Map.of();

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "CODEC",
            defaultValue = "none",
            description = "none (default), gzip, snappy, lz4 or zstd.")
    private String compression;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Write all records to this partition.")
    private Integer partition;

    @Option(
            names = "--repartition",
            description = "Ignore the partitions in JSON records: the keys choose, as for new records.")
    private boolean repartition;

    private long line;
    private long records;
    private long bytes;

    @Override
    public Integer call() throws Exception {
        validate();
        encoder.open(connection, topic);
        boolean typed = isStdin() && ProgressLine.isTerminal("in");
        long started = System.nanoTime();
        try (Input input = isStdin() ? Input.standard() : Input.of(file);
                ProgressLine progress = typed ? ProgressLine.besideInput() : ProgressLine.onTerminal()) {
            TargetTopic target = TargetTopic.find(connection, topic);
            try (KafkaProducer<byte[], byte[]> producer = connection.producer(settings())) {
                if (partition != null) {
                    target.create(producer, err());
                    if (!target.has(partition)) {
                        throw CommandFailure.failed(target.without(partition));
                    }
                }
                if (typed && ProgressLine.isTerminal("err")) {
                    err().println("one record a line, Ctrl-D ends");
                }
                boolean asJson = isJson(input);
                if (asJson || encoder.isUsed()) {
                    check(input, asJson, producer, target);
                }
                sendAll(input, asJson, producer, target, progress);
            }
            if (json) {
                spec.commandLine()
                        .getOut()
                        .println(JsonLine.pretty(ordered("topic", topic, "records", records, "bytes", bytes)));
            } else {
                progress.finish(String.format(
                        "%s (%s) to %s in %.1f s",
                        plural(records, "record"), Table.bytes(bytes), topic, (System.nanoTime() - started) / 1e9));
            }
        }
        return 0;
    }

    private void validate() {
        if (!List.of("none", "gzip", "snappy", "lz4", "zstd").contains(compression)) {
            throw CommandFailure.usage("--compression: \"" + compression + "\" is not none, gzip, snappy, lz4 or zstd");
        }
        if (format != null && !format.equals(VALUE) && !format.equals(JSON)) {
            throw CommandFailure.usage("--format: \"" + format + "\" is not value or json");
        }
        if (JSON.equals(format) && text.areDescribed()) {
            throw CommandFailure.usage("--format json: leave out --key-separator, --null-value, --crlf and --exact");
        }
        text.validate();
    }

    /** Whether the lines are records in JSON. With {@code --json} alone, the input decides. */
    private boolean isJson(Input input) throws IOException, InterruptedException {
        boolean mayBe = format == null ? json && !text.areDescribed() : format.equals(JSON);
        if (!mayBe && !encoder.isUsed()) {
            return false;
        }
        byte[] beginning = input.beginning(FileType.BEGINNING_BYTES);
        FileType.compression(beginning).ifPresent(codec -> {
            throw CommandFailure.usage(input.name() + " is compressed with " + codec + ": unpack it" + instead());
        });
        refuseWideText(beginning, input);
        boolean asJson = mayBe && (format != null || FileType.isExport(beginning));
        if (encoder.encodes(RecordPart.KEY) && !asJson && !text.haveKeys()) {
            throw CommandFailure.usage("--key schema: the lines have no keys; add --key-separator or --format json");
        }
        return asJson;
    }

    /** Refuses a bad line before any is written, as far as the input can be read twice. */
    private void check(Input input, boolean asJson, KafkaProducer<byte[], byte[]> producer, TargetTopic target)
            throws Exception {
        Lines lines = new Lines(input.preview(), MAX_LINE_BYTES);
        long number = 1;
        int highest = -1;
        long lineOfHighest = 0;
        long oldestMs = Long.MAX_VALUE;
        long lineOfOldest = 0;
        try {
            for (byte[] next = lines.next(); next != null; number++, next = lines.next()) {
                NewRecord record = asJson ? fromJson(next) : fromText(next, number, lines);
                Integer wanted = record == null ? null : wantedPartition(record);
                if (wanted != null && wanted > highest) {
                    highest = wanted;
                    lineOfHighest = number;
                }
                if (record != null && record.timestamp() != null && record.timestamp() < oldestMs) {
                    oldestMs = record.timestamp();
                    lineOfOldest = number;
                }
            }
        } catch (IllegalArgumentException | IOException wrong) {
            throw CommandFailure.failed("line " + number + ": " + wrong.getMessage() + NOTHING + instead(), wrong);
        }
        if (highest >= 0) {
            target.create(producer, err());
            if (!target.has(highest)) {
                throw CommandFailure.failed("line " + lineOfHighest + ": " + missing(highest, target) + NOTHING);
            }
        }
        if (lineOfOldest > 0) {
            target.create(producer, err());
            Optional<String> refusal = target.refusal(oldestMs);
            if (refusal.isPresent()) {
                throw CommandFailure.failed("line " + lineOfOldest + ": " + refusal.get() + NOTHING);
            }
        }
    }

    /** The way out if the format was guessed. */
    private String instead() {
        return format == null && !encoder.isUsed() ? "; --format value writes each line as it is" : "";
    }

    private void sendAll(
            Input input,
            boolean asJson,
            KafkaProducer<byte[], byte[]> producer,
            TargetTopic target,
            ProgressLine progress)
            throws Exception {
        Lines lines = new Lines(input.all(), MAX_LINE_BYTES);
        Delivery delivery = new Delivery(topic, producer, connection.timeout());
        OffsetOrder order = new OffsetOrder();
        for (byte[] next = next(lines, delivery); next != null; next = next(lines, delivery)) {
            if (line == 1 && !asJson) {
                checkFirstValue(next, input);
            }
            try {
                NewRecord record = asJson ? fromJson(next) : fromText(next, line, lines);
                if (record == null) {
                    continue;
                }
                order.check(record).ifPresent(warning -> err().println("sluice: line " + line + ": " + warning));
                target.create(producer, err());
                delivery.send(line, addressed(record, target));
            } catch (IllegalArgumentException wrong) {
                throw refused(wrong.getMessage(), wrong, delivery);
            }
            records++;
            bytes += next.length;
            if (progress.due()) {
                progress.show(plural(records, "record") + " (" + Table.bytes(bytes) + ") to " + topic);
            }
        }
        delivery.finish();
    }

    private byte[] next(Lines lines, Delivery delivery) {
        line++;
        try {
            return lines.next();
        } catch (IOException unreadable) {
            throw refused(Connection.reason(unreadable), unreadable, delivery);
        }
    }

    /** An earlier line that could not be written is the first to be named. */
    private CommandFailure refused(String why, Exception cause, Delivery delivery) {
        delivery.finish();
        return CommandFailure.failed(
                "line " + line + ": " + why + (records == 0 ? "" : "; the lines before it were written"), cause);
    }

    /** The first line shows how the file was saved. */
    private void checkFirstValue(byte[] first, Input input) {
        refuseWideText(first, input);
        if (json && format == null && !text.areDescribed() && JsonLine.isReadable(TextLines.withoutMark(first))) {
            err().println("sluice: each line is written as a value; --format json reads its key and value");
        }
        if (text.keepCr(first) && !encoder.encodes(RecordPart.VALUE)) {
            err().println(
                            "sluice: the lines end in CR LF, and each CR becomes part of its value; --crlf leaves it out");
        }
    }

    /** Records are bytes, and in UTF-16 or UTF-32 the byte of a line feed may be part of another character. */
    private static void refuseWideText(byte[] beginning, Input input) {
        Charset charset = SavedText.markedCharset(beginning).orElse(UTF_8);
        if (!charset.equals(UTF_8)) {
            throw CommandFailure.usage(input.name() + " is " + charset
                    + ": save it as UTF-8, or convert it with iconv -f " + charset + " -t UTF-8");
        }
    }

    /** Null for a blank line. Files that were joined have a byte-order mark in any line. */
    private NewRecord fromJson(byte[] next) {
        byte[] unmarked = TextLines.withoutMark(next);
        return JsonLine.isBlank(unmarked) ? null : JsonLine.read(unmarked, encoder::encodeMembers);
    }

    private NewRecord fromText(byte[] next, long number, Lines lines) {
        return encoder.encodeText(text.read(next, number == 1, lines.terminated()));
    }

    /** Null if the key chooses. */
    private Integer wantedPartition(NewRecord record) {
        return partition != null || repartition ? partition : record.partition();
    }

    private static String missing(int wanted, TargetTopic target) {
        return target.without(wanted) + " (--repartition lets the keys choose)";
    }

    private ProducerRecord<byte[], byte[]> addressed(NewRecord record, TargetTopic target) throws Exception {
        Integer to = wantedPartition(record);
        if (to != null && !target.has(to)) {
            throw new IllegalArgumentException(missing(to, target));
        }
        if (record.timestamp() != null) {
            target.refusal(record.timestamp()).ifPresent(why -> {
                throw new IllegalArgumentException(why);
            });
        }
        List<Header> with = new ArrayList<>();
        headers.forEach((name, value) -> with.add(new RecordHeader(name, value.getBytes(UTF_8))));
        with.addAll(record.headers());
        return new ProducerRecord<>(topic, to, record.timestamp(), record.key(), record.value(), with);
    }

    private boolean isStdin() {
        return file == null || file.equals("-");
    }

    private PrintWriter err() {
        return spec.commandLine().getErr();
    }

    private Map<String, Object> settings() {
        Map<String, Object> settings = new HashMap<>();
        settings.put("acks", "all");
        settings.put("compression.type", compression);
        settings.put("linger.ms", 5);
        settings.put("batch.size", 128 << 10);
        settings.put("max.request.size", MAX_LINE_BYTES); // the broker's limit decides, not ours
        settings.put("buffer.memory", (long) MAX_LINE_BYTES + (64 << 20));
        return settings;
    }
}
