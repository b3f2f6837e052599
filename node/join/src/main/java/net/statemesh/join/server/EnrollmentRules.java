// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.NodeTerms;
import net.statemesh.join.protocol.InvitationToken;

/**
 * Decides whether a request may use a machine's entry. A caller without the token or the key learns nothing about the
 * entry. Pure.
 */
final class EnrollmentRules {
    static final String ASK_AGAIN =
            "ask the zone's administrator for a new invitation: statemesh zone invite --name NAME";

    private EnrollmentRules() {}

    /**
     * An unused invitation works until it expires. A used one works until it is revoked, but only for the same key, so
     * that a join can resume.
     */
    static MachineEntry requireInvited(
            Optional<MachineEntry> found, InvitationToken token, String nodeKey, Instant now) {
        MachineEntry entry = having(found, terms -> terms.tokenHash().equals(token.hash()))
                .orElseThrow(() -> EnrollmentErrors.error(
                        EnrollmentErrors.UNKNOWN_INVITATION,
                        "the zone does not know this invitation; a newer one may have replaced it.",
                        ASK_AGAIN));
        requireNotRevoked(entry);
        NodeTerms terms = entry.terms().orElseThrow();
        String invitation = "the invitation for " + entry.name();
        if (!terms.nodeKey().isEmpty() && !terms.hasKey(nodeKey)) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.OTHER_KEY,
                    invitation + (terms.used() ? " was already used by" : " is reserved for")
                            + " another machine, which has the node key " + terms.nodeKey() + ".",
                    ASK_AGAIN);
        }
        if (!terms.used() && !now.isBefore(terms.expires())) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.EXPIRED, invitation + " expired at " + terms.expires() + ".", ASK_AGAIN);
        }
        return entry;
    }

    static MachineEntry requireHolder(Optional<MachineEntry> found, String grantId, String nodeKey) {
        return having(found, terms -> terms.id().equals(grantId) && terms.hasKey(nodeKey))
                .filter(entry -> entry.grant().isPresent())
                .orElseThrow(() -> EnrollmentErrors.error(
                        EnrollmentErrors.OTHER_KEY,
                        "the zone has no such grant for the node key " + nodeKey + ".",
                        ASK_AGAIN));
    }

    static void requireNotRevoked(MachineEntry entry) {
        entry.revocation().ifPresent(revocation -> {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.REVOKED,
                    entry.name() + " was revoked at " + revocation.time() + ": " + revocation.reason() + ".",
                    "if this machine had joined, clean it up: statemesh node leave --force",
                    ASK_AGAIN);
        });
    }

    private static Optional<MachineEntry> having(Optional<MachineEntry> found, Predicate<NodeTerms> condition) {
        return found.filter(entry -> entry.terms().filter(condition).isPresent());
    }
}
