/* SPDX-License-Identifier: Apache-2.0 */
/** What the services of all engines need from their node. */
package io.sluice.engine.node;
