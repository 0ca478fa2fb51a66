/* SPDX-License-Identifier: Apache-2.0 */
import io.sluice.client.Record;
import io.sluice.client.SluiceClient;
import io.sluice.client.Subscribe;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Flow;

/** What tables.mjs does, with SluiceClient: TOPIC URL,... FILTER,... The other half of the tables conflates here. */
public record Tables(String name) implements Flow.Subscriber<Map<String, Record>> {
    public static void main(String[] args) throws IOException {
        String[] urls = args[1].split(",");
        String[] filters = args[2].split(",");
        for (int node = 0; node < urls.length; node++) {
            SluiceClient client = SluiceClient.connect(urls[node]);
            for (int index = 0; index < filters.length; index++) {
                Subscribe all = Subscribe.to(args[0]);
                Subscribe what = filters[index].isEmpty() ? all : all.filter(filters[index]);
                client.table((node + index) % 2 == 0 ? what : what.conflate())
                        .subscribe(new Tables(node + "/" + index));
            }
        }
        System.in.readAllBytes();
        System.exit(0);
    }

    private static void say(String word, Object what) {
        System.out.println(word + " " + System.currentTimeMillis() + " " + what);
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
        subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Map<String, Record> rows) {
        Map<String, String> values = new TreeMap<>();
        rows.forEach((key, record) -> values.put(key, record.valueAsString()));
        say(name, values);
    }

    @Override
    public void onError(Throwable failure) {
        say("wrong", name + ": " + failure);
    }

    @Override
    public void onComplete() {
        say("wrong", name + " ended");
    }
}
