/* SPDX-License-Identifier: Apache-2.0 */
/** What applies to a subject: its name, its level, and the errors of the API. */
package io.sluice.registry.subject;
