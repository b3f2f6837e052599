// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.evm.crypto.JavaSignatureRecovery;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;

/**
 * An immutable batch of statements about usage from one source. The constructor validates nothing.
 *
 * @param source {@value #MASTER}, a name that starts with {@value #ROUTER_PREFIX}, or the address of a node key
 * @param sequence orders the batches of a source; those of the master or a router can share one
 * @param signature r, s and the y parity in hexadecimal; empty for the zone's own sources
 */
public record Evidence(String source, long sequence, long from, long to, String payload, String signature)
        implements Interval {
    public static final String MASTER = "master";
    public static final String ROUTER_PREFIX = "router-";

    public static final int MAX_ROWS = 1000;

    /** The longest time that a source waits before it seals a batch. */
    public static final int WINDOW_SECONDS = 300;

    private static final int MAX_NODE_JSON_BYTES = 256 << 10;
    private static final int MAX_ZONE_JSON_BYTES = 4 << 20;
    private static final Pattern SIGNATURE = Pattern.compile("([0-9a-f]{64})([0-9a-f]{64})0([01])");

    /** Seals at least one observation or delivery. */
    public static Evidence of(String source, long sequence, List<? extends Interval> rows) {
        return new Evidence(
                source,
                sequence,
                rows.stream().mapToLong(Interval::from).min().orElseThrow(),
                rows.stream().mapToLong(Interval::to).max().orElseThrow(),
                Payloads.encode(rows),
                "");
    }

    /** Seals and signs at least one claim. */
    public static Evidence signed(SigningKey nodeKey, long sequence, List<Claim> claims) {
        Evidence plain = of(nodeKey.address().toString().toLowerCase(Locale.ROOT), sequence, claims);
        SigningKey.Signature signed = nodeKey.sign(plain.digest());
        String signature =
                signed.r().toString().substring(2) + signed.s().toString().substring(2) + "0" + signed.yParity();
        return new Evidence(plain.source, sequence, plain.from, plain.to, plain.payload, signature);
    }

    /** A hash of everything but the signature. A batch that is delivered twice has the same ID. */
    public String id() {
        return digest().toString();
    }

    /**
     * Throws a StateMeshException if this is a node's record that the node has not signed or that exceeds the limits.
     */
    public void verify() {
        if (!comesFromNode()) {
            return;
        }
        Matcher parts = SIGNATURE.matcher(signature);
        boolean authentic = parts.matches()
                && new JavaSignatureRecovery()
                        .recover(
                                digest(),
                                Integer.parseInt(parts.group(3)),
                                Word.ofHex("0x" + parts.group(1)),
                                Word.ofHex("0x" + parts.group(2)))
                        .filter(signer -> signer.toString().equalsIgnoreCase(source))
                        .isPresent();
        if (!authentic) {
            throw MeteringErrors.invalid(this, "the node key has not signed this content");
        }
        if (from < 0 || to <= from || to - from > 2 * WINDOW_SECONDS || claims().size() > MAX_ROWS) {
            throw MeteringErrors.invalid(
                    this, "accepted: up to " + MAX_ROWS + " claims within " + 2 * WINDOW_SECONDS + " seconds");
        }
    }

    public boolean comesFromNode() {
        return !source.equals(MASTER) && !source.startsWith(ROUTER_PREFIX);
    }

    public List<Claim> claims() {
        return comesFromNode() ? Payloads.decode(this, Claim[].class, MAX_NODE_JSON_BYTES) : List.of();
    }

    public List<Observation> observations() {
        return source.equals(MASTER) ? Payloads.decode(this, Observation[].class, MAX_ZONE_JSON_BYTES) : List.of();
    }

    public List<Delivery> deliveries() {
        return source.startsWith(ROUTER_PREFIX)
                ? Payloads.decode(this, Delivery[].class, MAX_ZONE_JSON_BYTES)
                : List.of();
    }

    private Word digest() {
        return Keccak256.hash(
                ("statemesh usage\n" + source + "\n" + sequence + "\n" + from + "\n" + to + "\n" + payload)
                        .getBytes(StandardCharsets.UTF_8));
    }
}
