/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.backup;

import io.sluice.log.file.LogFile;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Keeps the file of a segment although the log deletes or replaces it: by a hard link, or else by holding it open.
 *
 * @param held null if there is a link, or if the segment's file is missing
 */
record PinnedFile(LogContext context, Path link, LogFile held) {
    static PinnedFile of(LogContext context, Segment segment, Path folder) throws IOException {
        Path link = folder.resolve(UUID.randomUUID() + ".pin");
        context.files().makeDirectories(folder);
        return new PinnedFile(
                context, link, context.files().link(segment.path(), link) ? null : hold(context, segment));
    }

    private static LogFile hold(LogContext context, Segment segment) throws IOException {
        context.openSegments().reserve();
        LogFile file = null;
        try {
            file = segment.openAgain();
            return file;
        } finally {
            if (file == null) {
                context.openSegments().unreserve();
            }
        }
    }

    /** The caller hands the file to {@link #release}. */
    LogFile acquire() throws IOException {
        return held != null ? held : context.files().open(link);
    }

    void release(LogFile acquired) throws IOException {
        if (held == null) {
            acquired.close();
        }
    }

    void unpin() throws IOException {
        if (held == null) {
            context.files().delete(link);
        } else {
            context.openSegments().unreserve();
            held.close();
        }
    }
}
