/* SPDX-License-Identifier: Apache-2.0 */
/** The README does what it says: a new user types its commands in their order and sees what it shows. */
package io.sluice.system.readme;
