/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.opentest4j.TestAbortedException;
import org.testng.ITestNGListener;
import org.testng.ITestResult;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;

/**
 * The Reactive Streams specification's own tests. They are written for TestNG, which runs here inside of JUnit; each of their methods is a test of this
 * class, and that there are as many as the specification has is one too.
 */
class ReactiveStreamsTckIT {
    @TestFactory
    List<DynamicTest> tablePublisher() {
        return run(TablePublisherTck.class, 38);
    }

    @TestFactory
    List<DynamicTest> rowPublisher() {
        return run(RowPublisherTck.class, 38);
    }

    @TestFactory
    List<DynamicTest> deliveryPublisher() {
        return run(DeliveryPublisherTck.class, 38);
    }

    @TestFactory
    List<DynamicTest> publisher() {
        return run(PublisherTck.class, 38);
    }

    @TestFactory
    List<DynamicTest> flowPublisher() {
        return run(FlowPublisherTck.class, 38);
    }

    @TestFactory
    List<DynamicTest> subscriber() {
        return run(SubscriberTck.class, 26);
    }

    @TestFactory
    List<DynamicTest> flowSubscriber() {
        return run(FlowSubscriberTck.class, 26);
    }

    @TestFactory
    List<DynamicTest> subscriberFromInside() {
        return run(SubscriberWhiteboxTck.class, 27);
    }

    private static List<DynamicTest> run(Class<?> verification, int expected) {
        TestNG testNg = new TestNG(false);
        testNg.setVerbose(0);
        testNg.setTestClasses(new Class<?>[] {verification});
        TestListenerAdapter results = new TestListenerAdapter();
        testNg.addListener((ITestNGListener) results);
        testNg.run();
        List<DynamicTest> tests = new ArrayList<>();
        results.getPassedTests().forEach(passed -> tests.add(DynamicTest.dynamicTest(passed.getName(), () -> {})));
        results.getFailedTests().forEach(failed -> tests.add(dynamic(failed, failed.getThrowable())));
        results.getConfigurationFailures().forEach(failed -> tests.add(dynamic(failed, failed.getThrowable())));
        // The TCK has an empty method for each rule that it cannot check.
        Map<Boolean, List<ITestResult>> byUntested = results.getSkippedTests().stream()
                .collect(Collectors.partitioningBy(skipped -> skipped.getName().startsWith("untested_")));
        byUntested
                .get(false)
                .forEach(skipped -> tests.add(dynamic(
                        skipped,
                        new TestAbortedException(
                                skipped.getThrowable() == null
                                        ? "skipped"
                                        : skipped.getThrowable().getMessage()))));
        int found = tests.size() + byUntested.get(true).size();
        tests.add(DynamicTest.dynamicTest(
                "all tests of the specification were run",
                () -> assertThat(found).isEqualTo(expected)));
        return tests;
    }

    private static DynamicTest dynamic(ITestResult result, Throwable outcome) {
        return DynamicTest.dynamicTest(result.getName(), () -> {
            throw outcome;
        });
    }
}
