// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import net.statemesh.api.Labels;
import net.statemesh.api.node.TrustTier;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.InvitationToken;
import net.statemesh.machine.DnsNames;

/**
 * The terms on which the zone admits one machine. Pure.
 *
 * @param id becomes the ID of the grant
 * @param expires when the invitation expires unless it was used
 * @param nodeKey the only key that may use it; empty until the administrator or the first use sets it
 * @param allocatable the administrator's limit, and after the first use what was granted
 * @param keyReservedUntil until then, a certificate of an earlier grant of this name and key can be valid
 */
public record NodeTerms(
        String id,
        String tokenHash,
        Instant expires,
        String nodeKey,
        boolean used,
        Map<String, String> labels,
        Allocatable allocatable,
        Instant keyReservedUntil) {
    /** The lifetime of a node's client and serving certificates. */
    public static final Duration CERTIFICATE_LIFETIME = Duration.ofHours(12);

    private static final int MAX_LABELS = 128;
    private static final String LABEL_NAME = "[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Set<String> HARDWARE = Set.of(
            Labels.NODE_CLASS, Labels.NODE_ADDRESS, Labels.NODE_VIRTUALISATION, Labels.NODE_DISK, Labels.NODE_GPU);

    public NodeTerms {
        if (!nodeKey.matches("(0x[0-9a-fA-F]{40})?")) {
            // The value is not shown, because the likely mistake is to pass the private key.
            throw EnrollmentErrors.error(
                    EnrollmentErrors.INVALID,
                    "the node key is not an address.",
                    "use the key's address: 0x and 40 hexadecimal digits");
        }
        if (labels.size() > MAX_LABELS) {
            throw EnrollmentErrors.invalid("the number of labels", labels.size(), "at most " + MAX_LABELS);
        }
        labels.forEach(NodeTerms::requireLabel);
        labels = Map.copyOf(labels);
    }

    public static NodeTerms of(
            InvitationToken token, Instant expires, String nodeKey, Map<String, String> labels, Allocatable limit) {
        return new NodeTerms(
                UUID.randomUUID().toString(), token.hash(), expires, nodeKey, false, labels, limit, Instant.EPOCH);
    }

    /**
     * Binds the invitation to a machine. The machine can set only hardware labels, and only those that the
     * administrator left open. An unvouched machine can set none.
     */
    public NodeTerms usedBy(String key, Allocatable offer, Map<String, String> hardware) {
        Map<String, String> all = new HashMap<>(vouched() ? hardware : Map.of());
        all.keySet().removeIf(label -> !HARDWARE.contains(label) && !label.startsWith(Labels.NODE_CPU_FEATURE_PREFIX));
        all.putAll(labels);
        return new NodeTerms(id, tokenHash, expires, key, true, all, offer.limitedTo(allocatable), keyReservedUntil);
    }

    public boolean vouched() {
        return TrustTier.ofNodeLabels(labels) == TrustTier.VOUCHED;
    }

    NodeTerms vouchedFor() {
        Map<String, String> all = new HashMap<>(labels);
        all.put(TrustTier.LABEL, TrustTier.VOUCHED.word());
        return new NodeTerms(id, tokenHash, expires, nodeKey, used, all, allocatable, keyReservedUntil);
    }

    public boolean hasKey(String key) {
        return nodeKey.equalsIgnoreCase(key);
    }

    NodeTerms withKeyReservedUntil(Instant time) {
        return new NodeTerms(id, tokenHash, expires, nodeKey, used, labels, allocatable, time);
    }

    private static void requireLabel(String key, String value) {
        int slash = key.indexOf('/');
        boolean validKey = (slash < 0 || DnsNames.isName(key.substring(0, slash)))
                && key.substring(slash + 1).matches(LABEL_NAME);
        if (!validKey || !(value.isEmpty() || value.matches(LABEL_NAME))) {
            throw EnrollmentErrors.invalid(
                    "the label", key + "=" + value, "a Kubernetes label, such as example.net/rack=a1");
        }
    }
}
