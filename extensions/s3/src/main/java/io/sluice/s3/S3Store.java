/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import io.sluice.log.LogCorruptException;
import io.sluice.log.tier.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** The objects below a prefix of a bucket. An object's version is its ETag. Uploads are streamed from their file. */
public final class S3Store implements ObjectStore {
    private static final int COPY_BYTES = 64 * 1024;

    private final S3Settings settings;
    private final String bucket;
    private final String prefix;
    private final S3Client client;

    /** Whether the server wants quotes in If-Match. It is null until a replacement has succeeded. */
    private volatile Boolean wantsQuotes;

    /** Sends no request yet. */
    public S3Store(S3Settings settings) {
        this.settings = settings;
        this.bucket = settings.bucket();
        this.prefix = settings.prefix().isEmpty() ? "" : settings.prefix() + "/";
        this.client = S3Clients.open(settings);
    }

    @Override
    public void put(String key, Content content) throws IOException {
        call("write", key, () -> upload(key, content, PutObjectRequest.builder()));
    }

    @Override
    public void copy(String from, String to) throws IOException {
        call("copy", from, () -> {
            try {
                return client.copyObject(request -> request.sourceBucket(bucket)
                        .sourceKey(prefix + from)
                        .destinationBucket(bucket)
                        .destinationKey(prefix + to));
            } catch (S3Exception e) {
                // Servers differ in how they refuse a missing source, but a read tells.
                if (e.statusCode() == 400 || e.statusCode() == 404) {
                    download(from, null).abort();
                }
                throw e;
            }
        });
    }

    @Override
    public String replace(String key, ByteBuffer bytes, String version) throws IOException {
        return call("write", key, () -> {
            try {
                return version == null
                        ? upload(
                                key,
                                Content.of(bytes),
                                PutObjectRequest.builder().ifNoneMatch("*"))
                        : overwrite(key, Content.of(bytes), version);
            } catch (S3Exception e) {
                // Amazon answers 409 during another write, and NoSuchKey if the object to match is gone.
                if (e.statusCode() == 412
                        || Failures.hasCode(e, "ConditionalRequestConflict")
                        || Failures.hasCode(e, "NoSuchKey")) {
                    throw new ConflictException(key);
                }
                throw e;
            }
        });
    }

    /** Ceph sends an ETag in quotes, but some of its versions match it only without them. */
    private String overwrite(String key, Content content, String version) throws IOException {
        Boolean known = wantsQuotes;
        boolean quoted = known == null ? version.endsWith("\"") : known;
        try {
            return uploadIfMatch(key, content, version, quoted);
        } catch (S3Exception e) {
            // A real conflict gets no second try, because a server may ignore a condition that it can't parse.
            if (known != null || e.statusCode() != 412 || !isCurrent(key, version)) {
                throw e;
            }
            return uploadIfMatch(key, content, version, !quoted);
        }
    }

    private String uploadIfMatch(String key, Content content, String version, boolean quoted) throws IOException {
        String tag = quoted ? '"' + unquoted(version) + '"' : unquoted(version);
        String next = upload(key, content, PutObjectRequest.builder().ifMatch(tag));
        wantsQuotes = quoted;
        return next;
    }

    private boolean isCurrent(String key, String version) throws IOException {
        try (var in = client.getObject(request -> request.bucket(bucket).key(prefix + key))) {
            String tag = in.response().eTag();
            return tag != null && unquoted(tag).equals(unquoted(version));
        }
    }

    private static String unquoted(String tag) {
        return tag.replace("\"", "");
    }

    private String upload(String key, Content content, PutObjectRequest.Builder request) throws IOException {
        return client.putObject(
                        request.bucket(bucket)
                                .key(prefix + key)
                                .contentMD5(ContentStream.md5(content))
                                .build(),
                        RequestBody.fromContentProvider(
                                () -> new ContentStream(content), content.length(), "application/octet-stream"))
                .eTag();
    }

    @Override
    public Versioned get(String key, long position) throws IOException {
        return call("read", key, () -> {
            // An empty object has no range.
            try (var in = download(key, position == 0 ? null : "bytes=" + position + "-")) {
                Long length = in.response().contentLength();
                ByteBuffer bytes = length == null
                        ? ByteBuffer.wrap(in.readAllBytes())
                        : fill(ByteBuffer.allocate(Math.toIntExact(length)), in).flip();
                if (position > 0 && !bytes.hasRemaining()) {
                    throw endsEarly(key);
                }
                if (in.response().eTag() == null) {
                    throw new IOException("the answer has no ETag");
                }
                return new Versioned(bytes, in.response().eTag());
            }
        });
    }

    @Override
    public void read(String key, long position, ByteBuffer into) throws IOException {
        if (!into.hasRemaining()) {
            return;
        }
        call("read", key, () -> {
            try (var in = download(key, "bytes=" + position + "-" + (position + into.remaining() - 1))) {
                Long length = in.response().contentLength();
                if (length != null && length < into.remaining()) {
                    throw endsEarly(key);
                }
                return fill(into, in);
            }
        });
    }

    private ResponseInputStream<GetObjectResponse> download(String key, String range) throws IOException {
        try {
            var in = client.getObject(
                    request -> request.bucket(bucket).key(prefix + key).range(range));
            if (range != null && in.response().contentRange() == null) {
                in.abort();
                throw new IOException("the server ignores ranges");
            }
            return in;
        } catch (S3Exception e) {
            // Other answers with 404 are about the bucket or the address. They must not look like a new partition.
            if (Failures.hasCode(e, "NoSuchKey")) {
                throw new NoSuchObjectException(key);
            }
            if (e.statusCode() == 416) {
                throw endsEarly(key);
            }
            throw e;
        }
    }

    /** The JDK reports a broken connection as the end of the answer. */
    private static ByteBuffer fill(ByteBuffer into, InputStream in) throws IOException {
        byte[] part = new byte[Math.min(COPY_BYTES, into.remaining())];
        while (into.hasRemaining()) {
            int read = in.read(part, 0, Math.min(part.length, into.remaining()));
            if (read < 0) {
                throw new IOException("the connection ended " + into.remaining() + " bytes early");
            }
            into.put(part, 0, read);
        }
        return into;
    }

    private LogCorruptException endsEarly(String key) {
        return new LogCorruptException("object " + key + " in " + this + " ends early");
    }

    @Override
    public List<String> list(String folder, String after) throws IOException {
        return call("list", folder, () -> {
            // A page may be empty although more follow, and an empty answer would end the caller's listing.
            for (ListObjectsV2Response page : client.listObjectsV2Paginator(request -> request.bucket(bucket)
                    .prefix(prefix + folder)
                    .startAfter(after.isEmpty() ? null : prefix + after)
                    .maxKeys(LIST_MAX))) {
                List<String> keys = page.contents().stream()
                        .filter(object -> !object.key().endsWith("/")) // how consoles create a folder
                        .map(object -> object.key().substring(prefix.length()))
                        .toList();
                if (!keys.isEmpty()) {
                    return keys;
                }
            }
            return List.of();
        });
    }

    @Override
    public void delete(String key) throws IOException {
        call("delete", key, () -> {
            try {
                client.deleteObject(request -> request.bucket(bucket).key(prefix + key));
            } catch (S3Exception e) {
                if (!Failures.hasCode(e, "NoSuchKey")) { // Amazon does not say so, but some others do
                    throw e;
                }
            }
            return null;
        });
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public String toString() {
        return settings.toString();
    }

    /** A failure gets no cause, because its text may quote a key. */
    @SuppressWarnings("UnusedException")
    private <T> T call(String verb, String key, Request<T> request) throws IOException {
        try {
            return request.send();
        } catch (NoSuchObjectException | ConflictException | LogCorruptException answer) {
            throw answer;
        } catch (IOException | RuntimeException failure) {
            throw new IOException(
                    "cannot " + verb + " " + key + " in " + this + ": " + Failures.explain(failure, settings));
        }
    }

    @FunctionalInterface
    private interface Request<T> {
        T send() throws IOException;
    }
}
