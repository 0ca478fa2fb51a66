/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.grant;

import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.RecordFilter;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.encoding.Side;
import io.sluice.http.filter.Filter;
import io.sluice.http.filter.FilterSyntaxException;
import io.sluice.http.filter.StrictFilter;
import io.sluice.http.route.Caller;
import io.sluice.http.route.Grant;
import io.sluice.http.route.Problem;
import io.sluice.log.batch.Record;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a grant lets its holder read. Every way to read records gets its filter here. Thread-safe. */
public final class GrantedReads {
    private static final GrantedReads ALL = new GrantedReads(Map.of());

    /** By topic. A topic that is granted as a whole has none. */
    private final Map<String, StrictFilter> filters;

    private GrantedReads(Map<String, StrictFilter> filters) {
        this.filters = Map.copyOf(filters);
    }

    /**
     * For a client that reads these topics in these encodings. It looks nothing up, so it does not reveal what exists.
     *
     * @throws io.sluice.http.route.ProblemException if the client has a grant that does not allow this
     */
    public static GrantedReads require(Caller caller, List<TopicSelection> topics, Encoding key, Encoding value) {
        Grant grant = caller.grant().orElse(null);
        if (grant == null) {
            return ALL;
        }
        Map<String, StrictFilter> filters = new HashMap<>();
        for (TopicSelection selection : topics) {
            Grant.Read read = grant.read(selection.topic())
                    .orElseThrow(() -> caller.forbidden(
                            "The grant does not allow READ on the topic " + Problem.quoted(selection.topic()) + "."));
            if (read.filter().isPresent()) {
                StrictFilter filter = parse(caller, read);
                requireEncoding(caller, filter, Side.KEY, key);
                requireEncoding(caller, filter, Side.VALUE, value);
                filters.put(read.topic(), filter);
            }
        }
        return new GrantedReads(filters);
    }

    private static StrictFilter parse(Caller caller, Grant.Read read) {
        try {
            return new StrictFilter(
                    Filter.parse(read.filter().orElseThrow(), read.parameters()), read.key(), read.value());
        } catch (FilterSyntaxException ofAnotherRelease) {
            throw caller.forbidden("This node cannot apply the grant: " + ofAnotherRelease.getMessage() + ".");
        }
    }

    private static void requireEncoding(Caller caller, StrictFilter filter, Side side, Encoding wanted) {
        boolean decodes = filter.encoding(side) == Encoding.SCHEMA;
        if (decodes != (wanted == Encoding.SCHEMA) && filter.reads(side)) {
            throw caller.forbidden("The grant's filter reads the " + (decodes ? "decoded " : "stored ") + side.member()
                    + ", so its encoding must " + (decodes ? "be" : "not be") + " schema.");
        }
    }

    /** Whether every record of the topics may be read. */
    public boolean allowsAll() {
        return filters.isEmpty();
    }

    /** @throws SubscriptionException that clients retry, if this is not known yet: to skip the record could lose it */
    public boolean allows(String topic, int partition, Record record) {
        StrictFilter filter = filters.get(topic);
        StrictFilter.Verdict verdict = filter == null ? StrictFilter.Verdict.MATCH : filter.judge(partition, record);
        if (verdict == StrictFilter.Verdict.UNDECIDED) {
            throw new SubscriptionException(
                    SubscriptionException.Code.LEADER_NOT_AVAILABLE,
                    "the grant's filter needs a schema of " + topic + ", and the registry has no leader: retry later");
        }
        return verdict == StrictFilter.Verdict.MATCH;
    }

    /** The same request, whose own filter sees only the records that are allowed. */
    public SubscriptionRequest restrict(SubscriptionRequest request) {
        return allowsAll()
                ? request
                : new SubscriptionRequest(
                        request.topics(),
                        request.from(),
                        request.isolation(),
                        new Narrowed(this, request.filter()),
                        request.policy(),
                        request.bufferBytes());
    }

    private record Narrowed(GrantedReads granted, RecordFilter own) implements IndexedFilter {
        @Override
        public boolean matches(String topic, int partition, Record record) {
            return granted.allows(topic, partition, record) && own.matches(topic, partition, record);
        }

        /** If a page's own values could wake it, its progress would tell which records of others have these values. */
        @Override
        public Optional<RequiredValues> required(String topic) {
            StrictFilter strict = granted.filters.get(topic);
            RecordFilter first = strict == null ? own : strict.filter();
            return first instanceof IndexedFilter indexed ? indexed.required(topic) : Optional.empty();
        }
    }
}
