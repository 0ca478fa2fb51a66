/* SPDX-License-Identifier: Apache-2.0 */
/** Object stores for tests. A module that sees the log gets this folder by setting {@code sluice.test.stores} to {@code store}. */
package io.sluice.testing.store;
