/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import io.sluice.http.route.JsonBody;
import io.sluice.http.route.ProblemException;
import io.sluice.node.produce.TransactionalProducer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The token that entitles a writer to one transaction. It contains all that a node needs, so nodes keep no sessions. It is not a credential.
 *
 * <pre>
 *   base64url of:  int8 version (1) | int64 producer id | int16 epoch | transactional id in UTF-8
 * </pre>
 */
final class WriterToken {
    private static final byte VERSION = 1;
    private static final int HEADER_BYTES = Byte.BYTES + Long.BYTES + Short.BYTES;
    private static final int LENGTH_MAX = 2048;

    private WriterToken() {}

    static String of(TransactionalProducer producer) {
        byte[] name = producer.transactionalId().getBytes(StandardCharsets.UTF_8);
        byte[] bytes = new byte[HEADER_BYTES + name.length];
        ByteBuffer.wrap(bytes)
                .put(VERSION)
                .putLong(producer.id())
                .putShort(producer.epoch())
                .put(name);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    static TransactionalProducer parse(String token) {
        ByteBuffer bytes;
        try {
            bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(token));
        } catch (IllegalArgumentException notBase64) {
            throw invalid();
        }
        if (token.length() > LENGTH_MAX || bytes.remaining() <= HEADER_BYTES || bytes.get() != VERSION) {
            throw invalid();
        }
        long id = bytes.getLong();
        short epoch = bytes.getShort();
        if (id < 0 || epoch < 0) {
            throw invalid();
        }
        return new TransactionalProducer(StandardCharsets.UTF_8.decode(bytes).toString(), id, epoch);
    }

    private static ProblemException invalid() {
        return JsonBody.bad(
                "The token is invalid: use the one from POST /v1/writers or from the previous transaction.");
    }
}
