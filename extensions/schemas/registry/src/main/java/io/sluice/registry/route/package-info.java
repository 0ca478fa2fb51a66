/* SPDX-License-Identifier: Apache-2.0 */
/** The REST API, which Confluent's registry defines, and its rights. */
package io.sluice.registry.route;
