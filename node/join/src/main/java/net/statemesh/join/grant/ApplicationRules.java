// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.join.EnrollmentErrors;

/**
 * Decides whether a zone accepts another application. Pure.
 *
 * @param entries the entries of all machines, by name
 * @param recent the applications that were accepted within {@link #WINDOW}
 */
record ApplicationRules(Map<String, MachineEntry> entries, List<Accepted> recent, Instant now) {
    /** The time in which an applicant must enroll. */
    static final Duration LIFETIME = Duration.ofHours(1);

    static final Duration WINDOW = Duration.ofDays(1);

    /** How often each place can be taken within the window. Every join costs the zone gas and an address. */
    private static final int TURNOVER = 3;

    /** Keeps the record of recent applications well below the size limit of a ConfigMap. */
    private static final int MAX_RECENT = 1000;

    private static final Pattern RESERVED = Pattern.compile(
            "(control|edge|validator|master|statemesh|kube|kubernetes|localhost|node-[0-9a-f]{10})(-.*)?");

    /**
     * An application that has passed the limits.
     *
     * @param replaces the {@link #idOf ID} that the name had before
     */
    record Accepted(String name, String nodeKey, String owner, String subnet, String replaces, Instant time) {}

    private static String defaultName(String nodeKey) {
        return "node-" + nodeKey.substring(2, 12);
    }

    String idOf(String name) {
        MachineEntry entry = entries.get(name);
        return entry == null ? "" : entry.terms().map(NodeTerms::id).orElse("control machine");
    }

    /** Returns the unrevoked entry with this key. */
    Optional<MachineEntry> entryOf(String nodeKey) {
        return entries.values().stream()
                .filter(entry -> entry.revocation().isEmpty() && hasKey(entry, nodeKey))
                .findFirst();
    }

    /** Returns the accepted applications whose entries are not stored yet. */
    Stream<Accepted> pending() {
        return recent.stream()
                .filter(each -> each.time().plus(LIFETIME).isAfter(now)
                        && idOf(each.name()).equals(each.replaces()));
    }

    void requireNotBanned(String nodeKey, String owner) {
        for (MachineEntry entry : entries.values()) {
            if (entry.isBanned()
                    && (hasKey(entry, nodeKey)
                            || entry.application()
                                    .filter(each -> each.owner().equals(owner))
                                    .isPresent())) {
                throw EnrollmentErrors.error(
                        EnrollmentErrors.REVOKED,
                        "the zone's administrator has revoked " + entry.name()
                                + ", which had the same node key or owner.",
                        "ask the administrator for an invitation, or join another zone");
            }
        }
    }

    /** Returns the proposed name if it is free, and a name that is derived from the key if none is proposed. */
    String name(String proposed, String nodeKey) {
        String own = defaultName(nodeKey);
        if (proposed.isEmpty()) {
            return Stream.iterate(1, number -> number + 1)
                    .map(number -> number == 1 ? own : own + "-" + number)
                    .filter(name -> isFree(name, nodeKey))
                    .findFirst()
                    .orElseThrow();
        }
        if (!isFree(proposed, nodeKey) || (RESERVED.matcher(proposed).matches() && !proposed.startsWith(own))) {
            throw nameTaken(proposed);
        }
        return proposed;
    }

    /** Replacing an entry ends the denial of its certificates, so even the same applicant waits until they have expired. */
    private boolean isFree(String name, String nodeKey) {
        MachineEntry entry = entries.get(name);
        return pending().noneMatch(each -> each.name().equals(name))
                && (entry == null
                        || (entry.revocation().isPresent()
                                && !entry.isVouched()
                                && hasKey(entry, nodeKey)
                                && entry.terms()
                                        .orElseThrow()
                                        .keyReservedUntil()
                                        .isBefore(now)));
    }

    static StateMeshException nameTaken(String name) {
        return EnrollmentErrors.error(
                EnrollmentErrors.NAME_TAKEN,
                "the name '" + name + "' is taken or reserved in this zone.",
                "choose another one: --name NAME",
                "a machine that has left can use its name again after 13 hours");
    }

    /** Applicants, including those that have left, hold at most half of the zone's node addresses. */
    void requireWithinLimits(Accepted wanted, OpenTerms terms, int addresses) {
        requireBelow(
                "the owner " + wanted.owner(),
                terms.maxPerOwner(),
                origin -> origin.owner().equals(wanted.owner()));
        requireBelow(
                "this machine's subnet",
                terms.maxPerSubnet(),
                origin -> origin.subnet().equals(wanted.subnet()));
        requireBelow("the zone", terms.maxNodes(), _ -> true);
        long held =
                unvouched().filter(entry -> !entry.name().equals(wanted.name())).count()
                        + pending().count();
        if (held >= addresses / 2) {
            throw reached("the zone", addresses / 2, "addresses for machines without an invitation");
        }
    }

    private record Origin(String owner, String subnet) {
        static Origin of(Accepted accepted) {
            return new Origin(accepted.owner(), accepted.subnet());
        }
    }

    private void requireBelow(String subject, int limit, Predicate<Origin> counts) {
        Stream<Origin> stored = unvouched()
                .filter(entry -> entry.revocation().isEmpty())
                .flatMap(entry -> entry.application().stream())
                .map(each -> new Origin(each.owner(), each.subnet()));
        if (Stream.concat(stored, pending().map(Origin::of)).filter(counts).count() >= limit) {
            throw reached(subject, limit, "nodes without an invitation");
        }
        int daily = Math.min(TURNOVER * limit, MAX_RECENT);
        if (recent.stream().map(Origin::of).filter(counts).count() >= daily) {
            throw reached(subject, daily, "applications a day");
        }
    }

    private Stream<MachineEntry> unvouched() {
        return entries.values().stream().filter(entry -> entry.application().isPresent() && !entry.isVouched());
    }

    private static boolean hasKey(MachineEntry entry, String nodeKey) {
        return entry.terms().filter(terms -> terms.hasKey(nodeKey)).isPresent();
    }

    private static StateMeshException reached(String subject, int limit, String unit) {
        return EnrollmentErrors.error(
                EnrollmentErrors.LIMIT_REACHED,
                subject + " has reached its limit on " + unit + ", which is " + limit + ".",
                "try again later, join another zone, or ask the zone's administrator for an invitation");
    }
}
