/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import io.sluice.testing.mqtt.Version;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a test once with MQTT 3.1.1 and once with MQTT 5. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedTest(name = "{0}")
@EnumSource(Version.class)
@interface BothVersions {}
