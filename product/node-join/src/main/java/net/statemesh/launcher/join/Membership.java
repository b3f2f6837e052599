// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;

/**
 * {@code node.json}, for all to read: it is there from the first step of joining to the last one of leaving.
 *
 * @param operator address of the account that pays and earns
 */
public record Membership(String zone, String node, List<String> rpc, String operator) {
    /** Empty on a machine that is in no zone. */
    public static Optional<Membership> read() throws IOException {
        return NodeRecords.read(Places.MEMBERSHIP, Membership.class);
    }

    /** Fails unless the machine can join the zone under this name. Pure. */
    static void requireName(Optional<Membership> present, String zone, String name) {
        // it becomes the value of the label kubernetes.io/hostname
        if (!Hostnames.isDnsName(name) || name.length() > Hostnames.MAX_LABEL_LENGTH) {
            throw new StateMeshException(
                    JoinErrors.BAD_NAME,
                    "--name is '" + name
                            + "'; a node name can have up to " + Hostnames.MAX_LABEL_LENGTH
                            + " characters from a-z, 0-9, - and dots.",
                    "--name NAME");
        }
        present.ifPresent(membership -> membership.requireSame(zone, name));
    }

    private void requireSame(String askedZone, String askedNode) {
        if (!zone.equals(askedZone) || !node.equals(askedNode)) {
            throw new StateMeshException(
                    JoinErrors.JOINED_OTHERWISE,
                    "this machine is " + node + " in " + zone + ", and cannot be " + askedNode + " in " + askedZone
                            + " as well.",
                    "leave first, which deregisters a node's tower: statemesh node leave");
        }
    }
}
