/* SPDX-License-Identifier: Apache-2.0 */
/** Refused records in the worker: their topic, their count, and the job that delivers them again. */
package io.sluice.connect.worker.refusal;
