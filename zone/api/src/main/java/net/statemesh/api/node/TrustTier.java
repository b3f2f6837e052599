// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;

/** How far a zone trusts a node, from the lowest tier to the highest. */
public enum TrustTier {
    /** The node joined without an invitation, and is new or has failed its challenges. */
    PROBATION,
    /** The node joined without an invitation, and passes its challenges. */
    MEASURED,
    /** The zone's administrator invited the node or vouched for it. */
    VOUCHED;

    public static final String LABEL = ApiGroup.GROUP + "/trust";

    /** The label with the account that locked the node's bond. */
    public static final String OWNER_LABEL = ApiGroup.GROUP + "/owner";

    /** The label that identifies the node's public subnet without revealing it. */
    public static final String SUBNET_LABEL = ApiGroup.GROUP + "/subnet";

    /** The key of the NoSchedule taint that keeps schedulers without knowledge of tiers away from unvouched nodes. */
    public static final String TAINT = ApiGroup.GROUP + "/unvouched";

    /** The certificate group of all unvouched nodes. */
    public static final String UNVOUCHED_GROUP = "statemesh:unvouched";

    public static TrustTier of(Node node) {
        return ofNodeLabels(ObjectMetadata.labels(node));
    }

    /** Invited nodes and those of earlier releases have no label. An unknown value counts as the lowest tier. */
    public static TrustTier ofNodeLabels(Map<String, String> labels) {
        return parse(labels.getOrDefault(LABEL, VOUCHED.word())).orElse(PROBATION);
    }

    public static Optional<TrustTier> parse(String word) {
        return Stream.of(values()).filter(tier -> tier.word().equals(word)).findFirst();
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isAtLeast(TrustTier other) {
        return compareTo(other) >= 0;
    }
}
