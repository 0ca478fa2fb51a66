/* SPDX-License-Identifier: Apache-2.0 */
/** What the worker adds to the tasks of every sink. */
package io.sluice.connect.worker.sink;
