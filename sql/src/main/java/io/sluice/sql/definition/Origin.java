/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

/**
 * The statement that made an entry of the catalog, and who sent it. A query has the rights of this user.
 *
 * @param owner a principal, such as {@code User:alice}
 */
public record Origin(String text, String owner, String address) {}
