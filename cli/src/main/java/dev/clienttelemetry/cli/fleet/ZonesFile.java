/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.fleet;

import dev.clienttelemetry.core.message.Quoted;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maps client addresses to availability zones. Each line of the file has an address range in CIDR notation and a zone,
 * and the longest matching prefix wins. Host names are never resolved. Immutable.
 */
public final class ZonesFile {
    /** The file that applies if the user has given none. */
    public static final ZonesFile NONE = new ZonesFile(Map.of());

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,44}");
    private static final Pattern LINE = Pattern.compile("([^\\s/]+)(?:/([0-9]{1,3}))?\\s+(\\S+)");
    private static final int IPV6_BITS = 128;

    private final Map<Range, String> zones;
    private final List<Integer> longestPrefixFirst;

    /** The addresses of one family whose first {@code length} bits equal {@code prefix}. */
    private record Range(int addressBytes, int length, BigInteger prefix) {
        static Range of(byte[] address, int length) {
            return new Range(
                    address.length, length, new BigInteger(1, address).shiftRight(8 * address.length - length));
        }
    }

    private ZonesFile(Map<Range, String> zones) {
        this.zones = Map.copyOf(zones);
        longestPrefixFirst = zones.keySet().stream()
                .map(Range::length)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    /**
     * Parses the text of a file.
     *
     * @throws IllegalArgumentException if the text is invalid; the message names the line
     */
    public static ZonesFile parse(String text) {
        Map<Range, String> zones = new HashMap<>();
        // Some editors start a file with a byte order mark.
        List<String> lines = text.replaceFirst("^\uFEFF", "").lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).replaceFirst("#.*", "").strip();
            try {
                if (!line.isEmpty()) {
                    add(line, zones);
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        if (zones.isEmpty()) {
            throw new IllegalArgumentException(
                    "the file has no address range. Add lines such as '10.0.0.0/20 use1-az1'");
        }
        return new ZonesFile(zones);
    }

    private static void add(String line, Map<Range, String> zones) {
        Matcher fields = LINE.matcher(line);
        if (!fields.matches()) {
            throw new IllegalArgumentException("expected an address range and a zone, such as '10.0.0.0/20 use1-az1',"
                    + " but found '" + Quoted.text(line) + "'");
        }
        String zone = fields.group(3);
        String other = zones.put(range(fields.group(1), fields.group(2)), zone);
        if (other != null && !other.equals(zone)) {
            throw new IllegalArgumentException(
                    "an earlier line assigns the same range to '" + Quoted.text(other) + "'. Remove one of them");
        }
    }

    private static Range range(String network, @Nullable String prefixLength) {
        byte[] address = address(network)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + Quoted.text(network) + "' is not an IPv4 or IPv6 address"));
        int bits = 8 * address.length;
        // An IPv4-mapped address is written with 128 bits, and parsed to its last 32.
        int written = network.contains(":") ? IPV6_BITS : bits;
        int hostBits = prefixLength == null ? 0 : written - Integer.parseInt(prefixLength);
        if (hostBits < 0 || hostBits > bits) {
            throw new IllegalArgumentException("the prefix length of " + network + " must be between "
                    + (written - bits) + " and " + written + ", not " + prefixLength);
        }
        Range range = Range.of(address, bits - hostBits);
        if (!range.prefix().shiftLeft(hostBits).equals(new BigInteger(1, address))) {
            throw new IllegalArgumentException(network + " is not the first address of a /" + prefixLength
                    + " range. Correct the address or the prefix length");
        }
        return range;
    }

    private static Optional<byte[]> address(String text) {
        boolean ipv6 = IPV6.matcher(text).matches();
        if (!ipv6 && !IPV4.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // With brackets, an invalid IPv6 address fails instead of being looked up as a host name.
            return Optional.of(
                    InetAddress.getByName(ipv6 ? "[" + text + "]" : text).getAddress());
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    /** Returns the zone of an address, or {@link Zones#UNKNOWN} if it is in no range or is not an address. */
    public String zoneOf(String address) {
        if (zones.isEmpty()) {
            return Zones.UNKNOWN;
        }
        // A link-local IPv6 address ends with the broker's interface, such as %eth0.
        return address(address.split("%", 2)[0]).stream()
                .flatMap(bytes -> longestPrefixFirst.stream()
                        .filter(length -> length <= 8 * bytes.length)
                        .map(length -> Range.of(bytes, length)))
                .filter(zones::containsKey)
                .findFirst()
                .map(zones::get)
                .orElse(Zones.UNKNOWN);
    }
}
