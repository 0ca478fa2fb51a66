/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.actors.partition.Enrolment;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.wire.WireReader;
import io.sluice.node.produce.Fingerprint;
import io.sluice.node.produce.ProducerLookup;
import io.sluice.node.produce.ProducerLookup.Kind;
import io.sluice.node.produce.RemoteAppends.Append;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AppendRequestTest {
    @ParameterizedTest
    @CsvSource({"VERIFY, true", "ADD, false"})
    void theLeaderGetsTheChecksThatTheSenderAskedFor(Enrolment.Mode mode, boolean gapless) {
        var head = new LinkRequest("", 2, 1, 0, 1 << 20);
        var key = new ReplicaKey(new UUID(1, 2), 3);
        var append = new Append(ByteBuffer.allocate(5), new Enrolment("t", 7, (short) 4, mode), (short) -1, 100);
        var lookup = new ProducerLookup(Kind.REPEATS, 7, gapless, 100, List.of(new Fingerprint(1, 2, 3)));
        var request = new AppendRequest(
                head, List.of(new AppendRequest.Entry(1, key, append), new AppendRequest.Entry(2, key, lookup)));
        ByteBuf bytes = Unpooled.buffer(request.sizeInBytes());

        request.write(bytes, 1);

        assertThat(AppendRequest.read(head, new WireReader(bytes.skipBytes(head.sizeInBytes()))))
                .isEqualTo(request);
    }
}
