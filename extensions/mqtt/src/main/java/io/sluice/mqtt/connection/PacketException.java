/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

/** Tells a connection why no more packets are read from it, so that it can send the reason code before it closes. */
public final class PacketException extends RuntimeException {
    public static final int MALFORMED = 0x81;
    public static final int PROTOCOL_ERROR = 0x82;
    public static final int UNSUPPORTED_VERSION = 0x84;
    public static final int TOO_LARGE = 0x95;
    public static final int QUOTA_EXCEEDED = 0x97;

    private static final long serialVersionUID = 1;

    private final int reasonCode;
    private final boolean version5;

    public PacketException(int reasonCode, String message) {
        this(reasonCode, message, false);
    }

    public PacketException(int reasonCode, String message, boolean version5) {
        super(message, null, false, false);
        this.reasonCode = reasonCode;
        this.version5 = version5;
    }

    /** As in MQTT 5. */
    public int reasonCode() {
        return reasonCode;
    }

    /** Whether the failed CONNECT, or an earlier one, showed version 5. */
    public boolean isVersion5() {
        return version5;
    }
}
