/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

/** A codec can't be used on this machine. It is no {@code IOException}, because neither the batch nor the disk is damaged. */
public final class NativeLibraryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NativeLibraryException(String codec, Throwable cause) {
        super(
                "can't load the native library of " + codec + " from " + System.getProperty("java.io.tmpdir")
                        + ": that folder must be writable and not mounted noexec;"
                        + " choose another with the Java option -Djava.io.tmpdir=FOLDER ("
                        + cause.toString().lines().findFirst().orElse("") + ")",
                cause);
    }
}
