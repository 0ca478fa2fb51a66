/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Batch;
import io.sluice.connectors.BatchSinkTask;
import io.sluice.connectors.Change;
import io.sluice.connectors.Settings;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends each poll in bulk requests. A retry sends all of it again, which the documents' versions make harmless. */
public final class ElasticsearchSinkTask extends BatchSinkTask {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchSinkTask.class);

    /** More is split into several requests. A single document may be larger. */
    private static final long MAX_REQUEST_BYTES = 8 << 20;

    private String index;
    private Server server;

    @Override
    protected ConfigDef definition() {
        return ElasticsearchSinkConnector.definition();
    }

    @Override
    protected void start(Settings settings) {
        index = settings.text(ElasticsearchSinkConnector.INDEX);
        server = new Server(settings);
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        Batch batch = batch(records);
        List<Action> actions = batch.convert(change -> Action.of(change.withoutExtendedJson(), index(change)));
        if (!actions.isEmpty()) {
            send(actions, batch);
        }
        batch.reportRefusals();
    }

    @Override
    public void stop() {}

    private String index(Change change) {
        return index.isEmpty() ? change.record().topic().toLowerCase(Locale.ROOT) : index;
    }

    private void send(List<Action> actions, Batch batch) {
        long bytes = actions.stream().mapToLong(action -> action.lines().length).sum();
        List<Outcome> outcomes = bytes > MAX_REQUEST_BYTES && actions.size() > 1 ? List.of() : server.bulk(actions);
        if (!outcomes.isEmpty()) {
            evaluate(actions, outcomes, batch);
        } else if (actions.size() == 1) {
            batch.refuse(actions.get(0).record(), "its " + bytes + " bytes are above http.max_content_length");
        } else {
            send(actions.subList(0, actions.size() / 2), batch);
            send(actions.subList(actions.size() / 2, actions.size()), batch);
        }
    }

    private static void evaluate(List<Action> actions, List<Outcome> outcomes, Batch batch) {
        int outdated = 0;
        for (int i = 0; i < actions.size(); i++) {
            Outcome outcome = outcomes.get(i);
            switch (outcome.kind()) {
                case WRITTEN -> {}
                case OUTDATED -> outdated++;
                case REFUSED -> batch.refuse(actions.get(i).record(), outcome.reason());
                case RETRIABLE -> throw new RetriableException("Elasticsearch cannot write now: " + outcome.reason());
                case FATAL -> throw new ConnectException("Elasticsearch cannot write: " + outcome.reason());
            }
        }
        if (outdated > 0) {
            LOG.info("{} records changed nothing: their documents have the same or a higher version", outdated);
        }
    }
}
