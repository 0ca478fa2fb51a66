/* SPDX-License-Identifier: Apache-2.0 */
/** Data that earlier versions have stored opens in this one: {@link io.sluice.server.stored.SampleData} fills a broker, whose folder is kept as a test resource. */
package io.sluice.server.stored;
