/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import org.reactivestreams.Publisher;
import org.reactivestreams.tck.PublisherVerification;
import org.testng.annotations.AfterClass;
import org.testng.annotations.BeforeClass;

/** {@link RowPublisher} as a publisher of reactivestreams.org. */
public class RowPublisherTck extends PublisherVerification<Row> {
    private TckNode node;

    public RowPublisherTck() {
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
    public Publisher<Row> createPublisher(long elements) {
        return node.query("SELECT", elements);
    }

    @Override
    public Publisher<Row> createFailedPublisher() {
        return node.query("SELEKT", 1);
    }
}
