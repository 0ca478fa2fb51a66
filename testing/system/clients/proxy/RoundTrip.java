/* SPDX-License-Identifier: Apache-2.0 */
import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.RecordSubscriber;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;

/** Writes one record over WebSocket and one in a transaction to the topic "java", and prints what it reads there. URL CA.pem */
public final class RoundTrip implements Flow.Subscriber<Record> {
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    public static void main(String[] args) throws Exception {
        try (SluiceClient client = SluiceClient.builder(args[0])
                .trust(Path.of(args[1]))
                .password("ann", "sesame")
                .retries(5)
                .build()) {
            RecordSubscriber producer = client.produce(Produce.to("java"));
            try (var source = new SubmissionPublisher<Record>()) {
                source.subscribe(producer);
                source.submit(Record.of("java", "key", "produced"));
            }
            producer.done().toCompletableFuture().join();
            client.writer("writer").join().commit(List.of(Record.of("java", "key", "committed"))).join();

            RoundTrip reader = new RoundTrip();
            client.subscribe(Subscribe.to("java").from(StartFrom.earliest()).limit(2)).subscribe(reader);
            reader.done.join();
        }
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Record record) {
        System.out.println(record.valueAsString());
    }

    @Override
    public void onError(Throwable failure) {
        done.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
        done.complete(null);
    }
}
