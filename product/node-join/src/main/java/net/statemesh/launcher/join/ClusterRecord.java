// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.invitation.ClusterAuthority;
import net.statemesh.launcher.invitation.Invitation;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes that this machine joins, as leaving has to know it without an invitation.
 *
 * @param address that the operator has chosen for the node; null: none
 */
record ClusterRecord(
        Invitation.Agent agent,
        URI apiServer,
        ClusterAuthority authority,
        @Nullable String address) {
    static Optional<ClusterRecord> read() throws IOException {
        return NodeRecords.read(Places.CLUSTER, ClusterRecord.class);
    }

    void write() {
        NodeRecords.write(Places.CLUSTER, this);
        PrivateFile.publish(Places.AUTHORITY, authority.pem());
    }

    boolean isOf(Invitation invitation) {
        return agent == invitation.agent()
                && apiServer.equals(invitation.apiServer())
                && authority.equals(invitation.authority());
    }
}
