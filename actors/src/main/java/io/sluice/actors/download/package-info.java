/* SPDX-License-Identifier: Apache-2.0 */
/** How readers wait for records that are in the object store, without holding a thread. */
package io.sluice.actors.download;
