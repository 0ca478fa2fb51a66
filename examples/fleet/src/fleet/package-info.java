/* SPDX-License-Identifier: Apache-2.0 */
/** The programs of the example, which the script launch runs. */
package fleet;
