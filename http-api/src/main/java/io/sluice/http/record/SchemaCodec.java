/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.http.encoding.DecodedHeaders;
import java.util.concurrent.CompletionStage;

/** What the encoding {@code schema} needs of a registry, which is a service of the node. Thread-safe. */
public interface SchemaCodec {
    /** As far as this node knows. It asks no other node. */
    boolean hasSchemas();

    /** Its records have JSON in place of what it has decoded, and {@link DecodedHeaders}. */
    RecordDecoder decoder(boolean keys, boolean values);

    /** An encoder for one request. It knows the schemas that were registered before this call, on any node. */
    CompletionStage<SchemaEncoder> encoder();
}
