/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Objects;

/** What a node refused, or what ended a subscription or a producer. */
public final class SluiceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** No connection, as often as was tried. */
    public static final String CONNECTION_LOST = "CONNECTION_LOST";

    /** The node refused the connection for a reason that another try does not change. */
    public static final String REFUSED = "REFUSED";

    /** The node sent what the protocol does not allow. */
    public static final String PROTOCOL_ERROR = "PROTOCOL_ERROR";

    /** The {@link SluiceClient} was closed. */
    public static final String CLOSED = "CLOSED";

    /** The node said good-bye, and not to come back. */
    public static final String BYE = "BYE";

    /** Another {@link TransactionalWriter} of the same name was opened, or the writer has expired. */
    public static final String WRITER_FENCED = "WRITER_FENCED";

    /** A {@link Delivery} could not be settled or renewed, usually because its lock had expired. */
    public static final String ACK_REFUSED = "ACK_REFUSED";

    /** A live query can't be continued without missing rows. Start it again. */
    public static final String RUN_GONE = "RUN_GONE";

    /** Records were deleted before they were read, and the listener has no {@link SubscriptionListener#onGap}. */
    public static final String RECORDS_DELETED = "RECORDS_DELETED";

    /** The function of {@link SluiceClient.Builder#grant} has failed. */
    public static final String NO_GRANT = "NO_GRANT";

    /** A warning that a member of a group has received records and confirmed none. */
    public static final String NOT_CONFIRMED = "NOT_CONFIRMED";

    /** A warning that a table has found the same key in several partitions. */
    public static final String DUPLICATE_KEY = "DUPLICATE_KEY";

    private final String code;
    private final transient Positions positions;

    SluiceException(String code, String message) {
        this(code, message, Positions.NONE);
    }

    SluiceException(String code, String message, Positions positions) {
        super(code + ": " + message);
        this.code = Objects.requireNonNull(code, "code");
        this.positions = positions;
    }

    /** For programs: one of this class, or of the tables in docs/reference/websocket.md. */
    public String code() {
        return code;
    }

    /** The message without the code. */
    String detail() {
        return getMessage().substring((code + ": ").length());
    }

    /** Of a subscription: behind the last record that was delivered, to go on there. Empty if it never began. */
    public Positions positions() {
        return positions == null ? Positions.NONE : positions;
    }
}
