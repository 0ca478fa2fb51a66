/* SPDX-License-Identifier: Apache-2.0 */
/** What the three types of schema have in common. Each type has a package of its own. */
package io.sluice.schemas;
