/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The objects of one partition in one generation. Every method blocks; any thread may call it. */
public record PartitionObjects(Tier tier, UUID topicId, int generation, int partition) {
    /** @param version null if the manifest does not exist */
    public record Stored(Manifest manifest, String version) {}

    /** The folder of all partitions of a topic. */
    public static String topicPrefix(UUID topicId, int generation) {
        return "topics/" + topicId + "-" + generation + "/";
    }

    public String prefix() {
        return topicPrefix(topicId, generation) + partition + "/";
    }

    public String key(ObjectName name) {
        return prefix() + name;
    }

    public String manifestKey() {
        return prefix() + "manifest";
    }

    public Stored load() throws IOException {
        try {
            ObjectStore.Versioned found = tier.store().get(manifestKey(), 0);
            return new Stored(Manifest.decode(found.bytes(), manifestKey()), found.version());
        } catch (ObjectStore.NoSuchObjectException none) {
            return new Stored(Manifest.EMPTY, null);
        }
    }

    /** Writes the manifest if the store still has the one before. */
    public Stored replace(Stored before, Manifest next) throws IOException {
        return new Stored(next, tier.store().replace(manifestKey(), next.encode(), before.version()));
    }

    public List<Manifest.Entry> page(ObjectName name) throws IOException {
        return Manifest.decodePage(tier.store().get(key(name), 0).bytes(), key(name));
    }

    public void putPage(ObjectName name, List<Manifest.Entry> segments) throws IOException {
        tier.store().put(key(name), ObjectStore.Content.of(Manifest.encodePage(segments)));
    }

    public Trailer trailer(Manifest.Entry segment) throws IOException {
        String key = key(segment.name());
        return Trailer.decode(tier.store().get(key, segment.bytes()).bytes(), segment, key);
    }

    /** The trailer of the segment that ends at exactly this offset. */
    public Trailer trailerAt(Manifest manifest, long endOffset) throws IOException {
        List<Manifest.Entry> entries = manifest.entries();
        int at = Manifest.firstEndingAfter(entries, endOffset - 1);
        if (at < entries.size() && entries.get(at).name().isPage()) {
            entries = page(entries.get(at).name());
            at = Manifest.firstEndingAfter(entries, endOffset - 1);
        }
        if (at == entries.size() || entries.get(at).endOffset() != endOffset) {
            throw new IOException("object " + manifestKey() + " lists no segment that ends at offset " + endOffset);
        }
        return trailer(entries.get(at));
    }

    /** The segments and pages in the store that a manifest does not list. */
    public Set<ObjectName> unlisted(Manifest manifest) throws IOException {
        Set<ObjectName> names = new LinkedHashSet<>();
        String prefix = prefix();
        for (List<String> keys = tier.store().list(prefix, "");
                !keys.isEmpty();
                keys = tier.store().list(prefix, keys.get(keys.size() - 1))) {
            keys.forEach(key -> ObjectName.parse(key.substring(prefix.length())).ifPresent(names::add));
        }
        for (Manifest.Entry entry : manifest.entries()) {
            names.remove(entry.name());
            if (entry.name().isPage()) {
                page(entry.name()).forEach(segment -> names.remove(segment.name()));
            }
        }
        return names;
    }

    public void delete(ObjectName name) throws IOException {
        tier.store().delete(key(name));
    }
}
