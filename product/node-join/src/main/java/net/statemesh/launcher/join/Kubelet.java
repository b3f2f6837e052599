// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.OciArchive;
import net.statemesh.images.OciImage;
import net.statemesh.images.PauseImage;
import net.statemesh.images.WorkFolder;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.AtomicFile;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.preflight.Check;

/** The machine's own kubelet, which trades the invitation's token for a certificate. */
final class Kubelet implements NodeAgent {
    private static final Path DEBIAN_PLUGINS = Path.of("/usr/lib/cni");
    /** What networks of pods such as flannel expect to find. */
    private static final List<String> PLUGINS = List.of("loopback", "bridge", "host-local", "portmap");
    /** With systemd-resolved, /etc/resolv.conf names an address on loopback, where a pod finds nobody. */
    private static final Path UPSTREAM_RESOLVER = Path.of("/run/systemd/resolve/resolv.conf");

    private static final int CAP_SYS_RESOURCE = 24;

    @Override
    public Unit unit() {
        return Unit.KUBELET;
    }

    @Override
    public List<Check> checks(String serverVersion) {
        return List.of(
                AgentVersion.check(
                        "kubelet",
                        MachineFitness.version("kubelet"),
                        serverVersion,
                        "https://kubernetes.io/releases/download"),
                MachineFitness.packages(
                        new RequiredPackage(
                                "containerd", List.of("containerd", "containerd-shim-runc-v2", "ctr"), List.of()),
                        new RequiredPackage("runc", List.of("runc"), List.of()),
                        new RequiredPackage(
                                "containernetworking-plugins",
                                PLUGINS,
                                List.of(KubeletFiles.PLUGINS.toString(), DEBIAN_PLUGINS.toString())),
                        new RequiredPackage("catatonit", List.of("catatonit"), List.of()),
                        new RequiredPackage("dbus", List.of("dbus-send"), List.of()),
                        new RequiredPackage("iptables", List.of("iptables"), List.of())));
    }

    @Override
    public void start(Applicant applicant) throws IOException {
        providePlugins();
        Unit.CONTAINERD.runWith(
                KubeletFiles.containerd(applicant.invitation().registry(), isUnprivileged()), PrivateFile::write);
        providePauseImage();
        int minor = AgentVersion.minor(MachineFitness.version("kubelet")).orElseThrow();

        Map<Path, String> files = KubeletFiles.kubelet(applicant, minor, resolver());
        if (validCredentials().isPresent()) {
            // a newer token is not worth a restart, after which pods are unready until they have been probed
            files.remove(KubeletFiles.BOOTSTRAP);
        }
        Unit.KUBELET.runWith(files, PrivateFile::write);
    }

    @Override
    public List<Path> credentials() {
        return List.of(KubeletFiles.CREDENTIALS);
    }

    /** Ends its pods through containerd, too, which takes their ports out of the firewall. */
    @Override
    public void stop() {
        Unit.KUBELET.stop();
        removePods();
    }

    /** The resolv.conf for pods. */
    static Path resolver() {
        return Files.exists(UPSTREAM_RESOLVER) ? UPSTREAM_RESOLVER : Path.of("/etc/resolv.conf");
    }

    static void removePods() {
        if (Listening.at(KubeletFiles.SOCKET.toString())) {
            try (CriChannel channel = CriChannel.open(KubeletFiles.SOCKET)) {
                CriRuntime containerd = new CriRuntime(channel);
                for (String sandbox : containerd.sandboxes()) {
                    containerd.stopSandbox(sandbox);
                    containerd.removeSandbox(sandbox);
                }
            } catch (RuntimeException e) {
                throw new StateMeshException(
                        JoinErrors.UNIT_FAILS,
                        "containerd does not stop the remaining pods.",
                        List.of(String.valueOf(e.getMessage())),
                        List.of(Unit.CONTAINERD.logCommand()),
                        e);
            }
        }
    }

    /** Copies, and no links: the cluster's network writes its own plugins there, from within a pod. */
    private static void providePlugins() throws IOException {
        for (String plugin : PLUGINS) {
            Path wanted = KubeletFiles.PLUGINS.resolve(plugin);
            if (!Files.exists(wanted)) {
                AtomicFile.write(wanted, Files.readAllBytes(DEBIAN_PLUGINS.resolve(plugin)), AtomicFile.PROGRAM);
            }
        }
    }

    /** Made here, so that a node needs no registry but the zone's. */
    private static void providePauseImage() throws IOException {
        String name = KubeletFiles.PAUSE_IMAGE;
        try (WorkFolder folder = WorkFolder.create();
                OciImage image = PauseImage.build()) {
            Path archive = folder.path().resolve("pause.tar");
            OciArchive.write(image, PauseImage.REFERENCE, archive);
            images("import", "--base-name", name.substring(0, name.lastIndexOf(':')), archive.toString());
            images("label", name, "io.cri-containerd.pinned=pinned");
        }
    }

    private static void images(String... words) {
        Stream<String> command = Stream.of("ctr", "--address=" + KubeletFiles.SOCKET, "--namespace=k8s.io", "images");
        Command.run(Stream.concat(command, Stream.of(words)).toList());
    }

    private static boolean isUnprivileged() throws IOException {
        String field = "CapBnd:";
        return Files.readAllLines(Path.of("/proc/1/status")).stream()
                .filter(line -> line.startsWith(field))
                .anyMatch(
                        line -> !new BigInteger(line.substring(field.length()).strip(), 16).testBit(CAP_SYS_RESOURCE));
    }
}
