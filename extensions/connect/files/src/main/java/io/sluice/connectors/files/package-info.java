/* SPDX-License-Identifier: Apache-2.0 */
/** The sink that stores each record once, as compressed JSON lines in a bucket or a folder. */
package io.sluice.connectors.files;
