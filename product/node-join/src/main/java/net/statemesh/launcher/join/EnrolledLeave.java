// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Messages;
import net.statemesh.launcher.containerd.PullFirewall;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.EdgeMachine;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.Mesh;
import net.statemesh.mounts.FilesDriver;
import net.statemesh.node.service.NetworkService;
import net.statemesh.node.volume.Mount;

/** Takes an enrolled machine out of its zone. The steps that need the mesh come before the revocation, which disconnects it. */
record EnrolledLeave(Membership membership, Steps steps, boolean force) {
    /** Exists once the zone needs nothing more from the machine, so that an interrupted cleanup resumes without the mesh. */
    static final Path DRAINED = Places.NODE.resolve("drained");

    void run() throws IOException, InterruptedException {
        NodeFolder folder = new NodeFolder(Places.NODE);
        NodeServices services = new NodeServices();
        Optional<NodeFolder.State> state = folder.state();
        boolean runsPods = state.filter(each -> each.grant().runsPods()).isPresent();
        if (runsPods && !Files.exists(DRAINED)) {
            steps.attempt("drain", force, () -> drain(folder));
            if (!membership.rpc().isEmpty() && !membership.operator().isEmpty()) {
                EarningsNote.save(membership, steps);
                TowerSeat tower = new TowerSeat(membership.zone(), membership.node(), membership.rpc(), steps);
                Runnable stop = () -> services.remove(HostTower.NAME);
                steps.attempt("tower", force, () -> tower.giveUp(stop));
                tower.forget(stop);
            }
            PrivateFile.write(DRAINED, "");
        }
        if (state.isPresent()) {
            steps.attempt("zone", force, () -> revoke(folder, state.get()));
        }
        if (runsPods || (state.isEmpty() && !Files.exists(Places.EDGE))) {
            clean(services, state);
        } else {
            cleanEdge(services);
        }
        forget();
        steps.done(
                "machine",
                "has left " + membership.zone()
                        + (Files.exists(Places.TOWER) ? "; its keys stay in " + Places.TOWER : ""));
    }

    private void drain(NodeFolder folder) throws InterruptedException {
        try (ClusterAccess access = ClusterAccess.enrolled(folder)) {
            KubernetesSeat.drain(access, membership.node(), steps);
        }
    }

    private void revoke(NodeFolder folder, NodeFolder.State state) {
        folder.client(state.zone())
                .leave(new Messages.Leave(state.grant().name(), state.grant().id()), KeyFile.read(TowerKeys.NODE));
        steps.done("zone", membership.node() + " is removed");
    }

    private void clean(NodeServices services, Optional<NodeFolder.State> state)
            throws IOException, InterruptedException {
        services.remove(NodeServices.KUBELET);
        steps.attempt("pods", force, Kubelet::removePods);
        FilesDriver.removeMounts(FilesDriver.cacheBeside(NodePaths.MACHINE.storage()));
        removeFolder(Places.KUBELET);
        services.removeAll();
        if (state.isPresent()) {
            PullFirewall.remove();
            NetworkService.remove(
                    Places.NETWORK, Places.CNI, Ipv4Range.of(state.get().grant().podRange()));
        }
        for (Path folder : List.of(
                Places.CONTAINERD_STATE,
                Places.CONTAINERD,
                Path.of("/var/log/pods"),
                Path.of("/var/log/containers"),
                Places.NETWORK,
                Places.CNI,
                Places.MEMBER)) {
            removeFolder(folder);
        }
    }

    /** The edge service goes first, because it starts the others. */
    private static void cleanEdge(NodeServices services) throws IOException {
        services.remove(EdgeMachine.SERVICE);
        services.removeAll();
        EdgeMachine.removeTunnel();
    }

    private static void forget() throws IOException {
        Mesh.remove();
        removeFolder(Places.MESH);
        removeFolder(Places.EDGE);
        Files.deleteIfExists(Places.MEMBERSHIP);
        removeFolder(Places.NODE);
    }

    /** Unmounts first, and fails if it cannot, because a mounted volume holds a customer's data. The folder itself can be a disk. */
    private static void removeFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        Path real = folder.toRealPath();
        for (Mount mount : Mount.all().reversed()) {
            if (mount.point().startsWith(real) && !mount.point().equals(real) && Mount.isOn(mount.point())) {
                Command.run(List.of("umount", mount.point().toString()));
            }
        }
        Command.run(List.of(
                "find",
                real.toString(),
                "-xdev",
                "-mindepth",
                Mount.isOn(real) || !real.equals(folder) ? "1" : "0",
                "-delete"));
    }
}
