/* SPDX-License-Identifier: Apache-2.0 */
/** Workers of share groups, for every protocol that has no members of its own. One member on each node stands for all its workers. */
package io.sluice.queues.worker;
