/* SPDX-License-Identifier: Apache-2.0 */
/** The routes that show damaged logs, check them now, and give up what is lost. */
package io.sluice.scrub.route;
