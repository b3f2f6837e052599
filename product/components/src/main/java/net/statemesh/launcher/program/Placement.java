// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;

/** A place where components run. A {@link Program} derives its processes from it; the pods of an existing cluster are described separately. */
public sealed interface Placement {
    /** Returns the address at which the zone's other machines reach this place. */
    String internalAddress();

    /** Returns the name that a program's component has here. */
    default String nameOf(String program) {
        return program;
    }

    /** A place that runs the control plane. */
    sealed interface Control extends Placement {
        ZoneFolder folder();

        /** Returns the URL at which processes in this place reach the API server. */
        String apiUrl();
    }

    /** The host of a local zone on the embedded API server. */
    record LocalZone(Site site) implements Control {
        @Override
        public ZoneFolder folder() {
            return site.folder();
        }

        @Override
        public String apiUrl() {
            return site.zone().apiUrl();
        }

        @Override
        public String internalAddress() {
            return site.rootAddress();
        }

        /** Returns the address of the chain's JSON-RPC, or none if the zone has no chain. */
        List<String> chainAddresses() {
            return Stream.ofNullable(URI.create(site.chain().rpc()).getAuthority())
                    .toList();
        }

        String apiAddress() {
            return "127.0.0.1:" + site.zone().apiPort();
        }
    }

    record OnControlMachine(ControlMachine machine) implements Control {
        @Override
        public ZoneFolder folder() {
            return machine.folder();
        }

        @Override
        public String apiUrl() {
            return ControlMachine.LOCAL_API;
        }

        @Override
        public String internalAddress() {
            return machine.meshAddress();
        }
    }

    /** A virtual node of a local zone. */
    record LocalNode(Site site, NodeRecord node) implements Placement {
        @Override
        public String internalAddress() {
            return node.address();
        }

        @Override
        public String nameOf(String program) {
            return program + "-" + node.name();
        }

        Path home() {
            return site.folder().node(node.name());
        }
    }

    /**
     * An operator's machine in a zone with control machines.
     *
     * @param networkOptions the operator's options for {@code run network}, by their names
     * @param sharesKernel whether other nodes may use the same kernel
     * @param hasKvm whether it can run virtual machines with KVM
     */
    record EnrolledNode(
            NodePaths paths,
            NodeFolder.State state,
            Map<String, String> networkOptions,
            boolean sharesKernel,
            boolean hasKvm,
            RuntimeExecutables runtime)
            implements Placement {
        public EnrolledNode(
                NodePaths paths,
                NodeFolder.State state,
                Map<String, String> networkOptions,
                boolean sharesKernel,
                boolean hasKvm) {
            this(paths, state, networkOptions, sharesKernel, hasKvm, RuntimeExecutables.OF_DISTRIBUTION);
        }

        @Override
        public String internalAddress() {
            return state.grant().address();
        }
    }
}
