// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.schema;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of a schema's {@code format} that constrain strings. */
public final class StringFormats {
    private static final Pattern DURATION_PART =
            Pattern.compile("\\G ?(\\d{1,18}(?:\\.\\d{0,18})?|\\.\\d{1,18}) ?(ns|us|µs|ms|s|m|h|d|w)");
    private static final Map<String, Duration> UNITS = Map.of(
            "ns",
            Duration.ofNanos(1),
            "us",
            Duration.ofNanos(1_000),
            "µs",
            Duration.ofNanos(1_000),
            "ms",
            Duration.ofMillis(1),
            "s",
            Duration.ofSeconds(1),
            "m",
            Duration.ofMinutes(1),
            "h",
            Duration.ofHours(1),
            "d",
            Duration.ofDays(1),
            "w",
            Duration.ofDays(7));
    private static final Pattern IPV4 = Pattern.compile("((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

    private StringFormats() {}

    /** Whether the value has the format. An unknown format accepts every value, as in Kubernetes. */
    public static boolean isValid(String format, String value) {
        try {
            return switch (format) {
                case "date-time" -> OffsetDateTime.parse(value) != null;
                case "date" -> LocalDate.parse(value) != null;
                case "uuid" -> UUID.fromString(value) != null;
                case "byte" -> Base64.getDecoder().decode(value) != null;
                case "ipv4" -> !value.contains(":") && address(value).isPresent();
                case "ipv6" -> value.contains(":") && address(value).isPresent();
                default -> true;
            };
        } catch (DateTimeException | IllegalArgumentException e) {
            return false;
        }
    }

    /** An IP address without a zone and without leading zeros in IPv4. No name is ever resolved. */
    public static Optional<InetAddress> address(String text) {
        try {
            return IPV4.matcher(text).matches() || IPV6.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * A duration as Go writes it ({@code 1h30m}, {@code -1.5s}), or with days and weeks. Throws
     * IllegalArgumentException otherwise.
     */
    public static Duration duration(String text) {
        String unsigned = text.replaceFirst("^[-+]", "");
        Matcher part = DURATION_PART.matcher(unsigned);
        BigDecimal nanos = BigDecimal.ZERO;
        int end = 0;
        while (part.find()) {
            Duration unit = Objects.requireNonNull(UNITS.get(part.group(2)));
            nanos = nanos.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit.toNanos())));
            end = part.end();
        }
        boolean isComplete = unsigned.equals("0") || (end > 0 && end == unsigned.length());
        if (!isComplete || nanos.toBigInteger().bitLength() >= Long.SIZE) {
            throw new IllegalArgumentException("invalid duration \"" + text + '"');
        }
        return Duration.ofNanos(text.startsWith("-") ? -nanos.longValue() : nanos.longValue());
    }
}
