/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.quota;

import io.sluice.settings.value.AddressBlock;
import java.net.InetAddress;
import java.util.Arrays;

/**
 * To whom a quota applies: a user, a client id, both, or an address. A part is null if the entity does not have it, and {@link #DEFAULT} if it stands for all names without a quota of their own.
 *
 * @param ip as {@link #address} writes it
 */
public record QuotaEntity(String user, String clientId, String ip) implements Comparable<QuotaEntity> {
    /** Kafka's protocol allows no empty names, so this cannot be mistaken for one. */
    public static final String DEFAULT = "";

    private static final int NAME_MAX = 1024;

    /** Clients choose the keys. An order keeps a hash map fast when many of them have the same hash. */
    @Override
    public int compareTo(QuotaEntity other) {
        return Arrays.compare(new String[] {user, clientId, ip}, new String[] {other.user, other.clientId, other.ip});
    }

    /** A user or a client id from a request. Throws {@link IllegalArgumentException} with a message for the client. */
    public static String checkedName(String name) {
        if (name.isEmpty() || name.length() > NAME_MAX) {
            throw new IllegalArgumentException("The name of an entity must have 1 to " + NAME_MAX + " characters.");
        }
        return name;
    }

    /** An address from a request, as it is stored. Throws like {@link #checkedName}. */
    public static String checkedIp(String text) {
        return address(AddressBlock.address(checkedName(text))
                        .orElseThrow(() -> new IllegalArgumentException(
                                text + " is not an IP address. Host names and address blocks cannot have a quota.")))
                .ip();
    }

    public static QuotaEntity address(InetAddress address) {
        String text = address.getHostAddress();
        int scope = text.indexOf('%');
        return new QuotaEntity(null, null, scope < 0 ? text : text.substring(0, scope));
    }
}
