/* SPDX-License-Identifier: Apache-2.0 */
/** Steps of the build, which Maven runs from their source so that it needs no shell. */
package build;
