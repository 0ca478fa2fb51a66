/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

/**
 * The statement that made an entry of the catalog, and who sent it. A query has the rights of this user.
 *
 * @param owner a principal, such as {@code User:alice}
 * @param login the start of the names under which the owner's queries log in. It is no secret
 */
public record Origin(String text, String owner, String login) {}
