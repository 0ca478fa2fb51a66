/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.install;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.NoSuchFileException;

/** The command ends here, with one line for people and an exit code for scripts. */
final class InstallFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private InstallFailure(int exitCode, String message) {
        super(printable(message));
        this.exitCode = exitCode;
    }

    static InstallFailure failed(String message) {
        return new InstallFailure(1, message);
    }

    static InstallFailure usage(String message) {
        return new InstallFailure(2, message);
    }

    static InstallFailure damaged(Object file, String reason) {
        return failed(file + " is damaged or incomplete (" + reason + "); download or build it again");
    }

    static InstallFailure of(IOException failure) {
        if (failure instanceof AccessDeniedException denied) {
            return failed("no permission for " + denied.getFile() + "; run this as the user of the node, or with sudo");
        }
        if (failure instanceof FileAlreadyExistsException file) {
            return failed(file.getFile() + " is a file, but must be a folder");
        }
        if (failure instanceof NoSuchFileException missing) {
            return failed(missing.getFile() + " does not exist, or links to a file that does not");
        }
        if (failure instanceof FileSystemLoopException loop) {
            return failed(loop.getFile() + " links to a folder above it; remove the link");
        }
        return failed("can't write the plugin: " + reason(failure));
    }

    /** Names in archives and answers of servers may contain anything, and an address may contain a password. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ").replaceAll("://[^/\\s]*@", "://");
    }

    /** The message of the first cause. */
    static String reason(Throwable failure) {
        if (failure.getCause() != null) {
            return reason(failure.getCause());
        }
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    int exitCode() {
        return exitCode;
    }
}
