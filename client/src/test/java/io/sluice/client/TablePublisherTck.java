/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Map;
import org.reactivestreams.Publisher;
import org.reactivestreams.tck.PublisherVerification;
import org.testng.annotations.AfterClass;
import org.testng.annotations.BeforeClass;

/** {@link TablePublisher} as a publisher of reactivestreams.org. */
public class TablePublisherTck extends PublisherVerification<Map<String, Record>> {
    private TckNode node;

    public TablePublisherTck() {
        super(TckNode.environment(), 1_000);
    }

    @BeforeClass
    public void start() {
        node = new TckNode();
    }

    @AfterClass(alwaysRun = true)
    public void stop() {
        node.close();
    }

    @Override
    public Publisher<Map<String, Record>> createPublisher(long elements) {
        return node.table("orders", elements);
    }

    @Override
    public Publisher<Map<String, Record>> createFailedPublisher() {
        return node.table("nothing", 1);
    }
}
