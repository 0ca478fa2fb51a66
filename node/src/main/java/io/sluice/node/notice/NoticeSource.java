/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.notice;

import io.sluice.security.access.Access;
import java.util.stream.Stream;

/** A part of a service that has findings for the cluster's verdict. */
public interface NoticeSource {
    /** The source may word a notice by the client's rights. {@link Notices} decides whether the client sees it. */
    Stream<Notice> notices(Access access);
}
