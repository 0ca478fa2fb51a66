/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings.value;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An IP address or a CIDR block. All notations of an address are equal, and an IPv4 address in IPv6 notation is an IPv4 address.
 *
 * @param network the leading bits that all addresses of the block share
 * @param addressBits 32 or 128
 */
public record AddressBlock(BigInteger network, int prefixBits, int addressBits) {
    /** Contains no address. */
    public static final AddressBlock NONE = new AddressBlock(BigInteger.ZERO, 0, 0);

    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern SYNTAX = Pattern.compile("(?:(?<v4>(?:" + OCTET + "\\.){3}" + OCTET
            + ")|(?<v6>\\p{XDigit}{0,4}:[\\p{XDigit}:.]{1,44}))(?:/(?<prefix>\\d{1,3}))?");
    private static final int IPV6_BITS = 128;

    /** Empty if the text is neither an address nor a block. Host names are never resolved. */
    public static Optional<AddressBlock> parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String v6 = parts.group("v6");
        byte[] address;
        try {
            // The JDK does not look up a valid IPv4 address or text in brackets.
            address = InetAddress.getAllByName(v6 == null ? parts.group("v4") : "[" + v6 + "]")[0].getAddress();
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
        int bits = address.length * Byte.SIZE;
        int writtenBits = v6 == null ? bits : IPV6_BITS;
        int hostBits = parts.group("prefix") == null ? 0 : writtenBits - Integer.parseInt(parts.group("prefix"));
        return hostBits < 0 || hostBits > bits
                ? Optional.empty()
                : Optional.of(new AddressBlock(new BigInteger(1, address).shiftRight(hostBits), bits - hostBits, bits));
    }

    /** Empty if the text is not one address. Host names are never resolved. */
    public static Optional<InetAddress> address(String text) {
        try {
            // Only a literal may reach getAllByName, which would look up anything else.
            return text.contains("/") || parse(text).isEmpty()
                    ? Optional.empty()
                    : Optional.of(InetAddress.getAllByName(text)[0]);
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    public boolean contains(InetAddress address) {
        byte[] bytes = address.getAddress();
        return bytes.length * Byte.SIZE == addressBits
                && new BigInteger(1, bytes).shiftRight(addressBits - prefixBits).equals(network);
    }
}
