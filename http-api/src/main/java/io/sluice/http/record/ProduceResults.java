/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.http.route.Problem;
import io.sluice.node.produce.ProduceRequest;
import io.sluice.node.produce.RecordResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of a request's records, as responses tell them. All partitions have answered. */
final class ProduceResults {
    private ProduceResults() {}

    /** @throws io.sluice.http.route.ProblemException with all results, if one of the partitions refused its records */
    static Map<String, Object> answer(ProduceRequest request) {
        Map<String, Object> answer = Map.of("results", of(request));
        request.failure()
                .map(failure -> ProduceProblems.ofPartition(request, failure))
                .ifPresent(first -> {
                    throw new Problem(first.kind(), first.detail(), answer).asException();
                });
        return answer;
    }

    /** In the order of the request. */
    static List<Map<String, Object>> of(ProduceRequest request) {
        return request.results().stream().map(ProduceResults::of).toList();
    }

    private static Map<String, Object> of(RecordResult result) {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put("partition", result.partition());
        if (result.failure() != null) {
            members.put("error", ProduceProblems.kind(result.failure()).slug());
        } else if (result.offset() >= 0) {
            members.put("offset", result.offset());
        }
        if (result.duplicate()) {
            members.put("duplicate", true);
        }
        return members;
    }
}
