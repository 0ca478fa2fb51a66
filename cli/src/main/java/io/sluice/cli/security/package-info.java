/* SPDX-License-Identifier: Apache-2.0 */
/** Creates the files of a secured cluster: certificates, the first user and the settings. */
package io.sluice.cli.security;
