/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Marks a static method that takes a {@link Group}. It runs once against each broker. */
@Retention(RetentionPolicy.RUNTIME)
@interface Scenario {
    /** Whether it changes the whole broker, and so must run after the others. */
    boolean last() default false;
}
