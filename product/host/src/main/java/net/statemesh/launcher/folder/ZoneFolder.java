// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.folder;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The paths in the folder of one zone. docs/formats.md#zone-folder describes the layout.
 *
 * @param root absolute path of the zone folder without symbolic links: the kernel names mounts by it
 */
public record ZoneFolder(Path root) {
    public ZoneFolder {
        root = RealPath.of(root);
    }

    public Path zoneJson() {
        return root.resolve("zone.json");
    }

    public Path caCertificate() {
        return root.resolve("ca.crt");
    }

    /** Where the zone's own chain answers. */
    public Path chainJson() {
        return root.resolve("chain.json");
    }

    /** Key of the account that the zone's own chain begins with. */
    public Path accountKey() {
        return root.resolve("account.key");
    }

    public Path chain() {
        return root.resolve("chain");
    }

    /** What that chain has begun with. */
    public Path network() {
        return chain().resolve("network.json");
    }

    public Path kubeconfig() {
        return root.resolve("kubeconfig");
    }

    /** Where Prometheus finds the zone's processes. */
    public Path prometheus() {
        return root.resolve("prometheus.yml");
    }

    public Path pki() {
        return root.resolve("pki");
    }

    /** Certificate chain of an identity, PEM. */
    public Path certificate(String identity) {
        return pki().resolve(identity + ".crt");
    }

    /** Private key of an identity, PEM (PKCS#8), mode 0600. */
    public Path key(String identity) {
        return pki().resolve(identity + ".key");
    }

    public Path master() {
        return root.resolve("master");
    }

    public Path ingress() {
        return root.resolve("ingress");
    }

    public Path registry() {
        return root.resolve("registry");
    }

    /** What was pushed, as the registry stores it. */
    public Path registryImages() {
        return registry().resolve("images");
    }

    public Path nodes() {
        return root.resolve("nodes");
    }

    public Path node(String name) {
        return nodes().resolve(name);
    }

    /** Where the zone's containerd of this node listens. */
    public Path containerdSocket(String node) {
        return node(node).resolve("containerd.sock");
    }

    public Path logs() {
        return root.resolve("logs");
    }

    public Path log(String component) {
        return logs().resolve(component + ".log");
    }

    public Path run() {
        return root.resolve("run");
    }

    /** What the supervisor knows about a component. */
    public Path componentRecord(String component) {
        return run().resolve(component + ".json");
    }

    /** Where it exists, the component is only there for volumes. */
    public Path forVolumes(String component) {
        return run().resolve(component + ".for-volumes");
    }

    /** Exists from the zone's first claim on. */
    public Path volumesWanted() {
        return run().resolve("volumes-wanted");
    }

    /** Then it is neither started nor missed: a zone without volumes pays nothing for them. */
    public boolean isAsleep(String component) {
        return Files.exists(forVolumes(component)) && !Files.exists(volumesWanted());
    }

    /** While it exists, the supervisor does not start the component: its node has no power. */
    public Path powerOff(String component) {
        return run().resolve(component + ".off");
    }

    /** What the supervisor has to keep running. */
    public Path supervisorConfig() {
        return run().resolve("supervisor.conf.json");
    }

    /** Held by a command that changes the zone. */
    public Path commandLock() {
        return run().resolve("command.lock");
    }

    /** Folder, mounted upon itself, that pins the mount namespaces of the nodes. */
    public Path namespaces() {
        return run().resolve("namespaces");
    }

    /** Pin of the mount namespace of one node. */
    public Path mountNamespace(String node) {
        return namespaces().resolve(node);
    }
}
