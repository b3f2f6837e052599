// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.state.MeshFolder;

/**
 * Ends the invitations of a restored zone, and revokes the nodes and edge machines that are not known to be members
 * still. It must run before the mesh and the enrollment service start.
 */
public record RestoredMachines(KubernetesClient client, InstantSource clock) {
    private static final String REASON = "the zone was restored, and its membership was not confirmed";
    private static final int MAX_LISTED = 50;

    /** Knows which machines belong to the zone. */
    @FunctionalInterface
    public interface Witness {
        /** Returns the members that it has revoked. It changes nothing if it refuses. */
        List<String> applyTo(RestoredMachines restored);

        /** The administrator's word. */
        static Witness naming(Set<String> members) {
            return restored -> restored.keepNamed(members);
        }

        /** A copy of a member's membership file. */
        static Witness inFile(Path file) {
            return of(MeshFolder.membershipIn(file));
        }

        /** What this machine's mesh remembers. If that is nothing, it refuses a zone that has members. */
        static Witness inMesh(Path folder) {
            return restored -> {
                Membership remembered = new MeshFolder(folder).membership();
                return remembered.equals(Membership.EMPTY)
                        ? restored.requireNoMembers()
                        : restored.keepMembersOf(remembered);
            };
        }

        /** The grants that an API server has now. */
        static Witness inApi(KubernetesClient client) {
            List<Membership> listed = new ArrayList<>();
            new GrantWatch(MeshGrants::isRemembered, listed::add).list(new GrantStore(client));
            return of(listed.getFirst());
        }

        private static Witness of(Membership remembered) {
            return restored -> restored.keepMembersOf(remembered);
        }
    }

    private List<String> keepMembersOf(Membership remembered) {
        Set<String> granted = remembered.grants().stream().map(Grant::id).collect(Collectors.toSet());
        if (entries().stream().noneMatch(entry -> entry.grant().isPresent() && granted.contains(id(entry)))
                || open().anyMatch(entry -> entry.grant().isPresent()
                        && Long.parseLong(entry.stored().getMetadata().getResourceVersion()) > remembered.version())) {
            throw refusal("the mesh's membership is older than the backup, or belongs to another zone.");
        }
        return keep(
                entry -> granted.contains(id(entry)),
                entry -> entry.isVouched() || remembered.revoked().contains(id(entry)));
    }

    private List<String> keepNamed(Set<String> names) {
        List<String> members = members();
        for (String name : names) {
            if (!members.contains(name)) {
                throw refusal("--nodes names '" + name + "', which is not a member of the zone in the backup.");
            }
        }
        return keep(entry -> names.contains(entry.name()), _ -> true);
    }

    private List<String> requireNoMembers() {
        if (!members().isEmpty()) {
            throw refusal("this machine does not know which nodes were revoked after the backup.");
        }
        return keepNamed(Set.of());
    }

    /** @param isBanned whether a member that is not kept may not apply again */
    private List<String> keep(Predicate<MachineEntry> isKept, Predicate<MachineEntry> isBanned) {
        NodeAdministration nodes = new NodeAdministration(client, clock);
        List<String> revoked = new ArrayList<>();
        for (MachineEntry entry : open().toList()) {
            if (entry.grant().isEmpty()) {
                nodes.release(entry, REASON);
            } else if (!isKept.test(entry)) {
                if (isBanned.test(entry)) {
                    nodes.revoke(entry.name(), REASON);
                } else {
                    nodes.release(entry, REASON);
                }
                revoked.add(entry.name());
            }
        }
        return revoked;
    }

    private List<String> members() {
        return open().filter(entry -> entry.grant().isPresent())
                .map(MachineEntry::name)
                .toList();
    }

    /** Returns the entries of invitations and members. Those of control machines have no terms. */
    private Stream<MachineEntry> open() {
        return entries().stream()
                .filter(entry -> entry.terms().isPresent() && entry.revocation().isEmpty());
    }

    private List<MachineEntry> entries() {
        return new GrantStore(client)
                .entries().list().getItems().stream().map(MachineEntry::new).toList();
    }

    private static String id(MachineEntry entry) {
        return entry.grant().orElseThrow().id();
    }

    private StateMeshException refusal(String sentence) {
        List<String> members = members();
        return new StateMeshException(
                EnrollmentErrors.INVALID,
                sentence,
                List.of("the backup has " + members.size() + " nodes and edge machines: "
                        + members.stream().limit(MAX_LISTED).collect(Collectors.joining(","))),
                List.of(
                        "copy " + new MeshFolder(MeshFolder.DEFAULT).membershipFile()
                                + " from a node that you trust, and repeat the command with: --membership FILE",
                        "or name those that still belong to the zone, which revokes the others: --nodes NAME,NAME"));
    }
}
