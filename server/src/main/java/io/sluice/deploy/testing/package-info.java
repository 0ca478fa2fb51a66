/* SPDX-License-Identifier: Apache-2.0 */
/**
 * A broker for tests, inside their own JVM: {@link io.sluice.deploy.testing.SluiceBroker} for any test, {@link io.sluice.deploy.testing.SluiceTest} for JUnit 5.
 *
 * <p>This package is part of Sluice's Java API, and is described in {@code docs/guides/testing.md}. Its public types keep their names and signatures, and so do
 * the types that their documented methods take and return, in whatever package. The only other part is {@code io.sluice.client}. All other classes of Sluice are
 * internal and may change in any version, even if they are public.
 */
package io.sluice.deploy.testing;
