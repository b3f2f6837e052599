// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;

/** What a pod's {@link Isolation} needs from a node. No node offers the last two. */
public enum RuntimeFeature {
    USER_NAMESPACES("without user namespaces"),
    IDMAPPED_FILE_SYSTEMS("unable to mount file systems in user namespaces"),
    SANDBOX("without gVisor"),
    SANDBOX_FILE_SYSTEMS("unable to mount file systems in a sandbox"),
    SANDBOX_BANDWIDTH("unable to limit the bandwidth of a sandbox");

    /** The name of gVisor in containerd's configuration. */
    public static final String SANDBOX_HANDLER = "runsc";

    /** The annotation that the master gives an isolated pod which mounts a file system. */
    public static final String MOUNTS_FILE_SYSTEM = ApiGroup.GROUP + "/mounts-file-system";

    /** The condition of a node whose file system driver allows idmapped mounts. Earlier releases lack it. */
    public static final String IDMAP_CONDITION = "FileSystemIdmap";

    private static final Pattern KERNEL = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})");

    private final String absence;

    RuntimeFeature(String absence) {
        this.absence = absence;
    }

    /** Describes a node that lacks this feature. */
    public String absence() {
        return absence;
    }

    public static Set<RuntimeFeature> neededBy(Pod pod) {
        Map<String, String> annotations = ObjectMetadata.annotations(pod);
        Set<RuntimeFeature> needed = EnumSet.noneOf(RuntimeFeature.class);
        Isolation isolation = Isolation.of(pod);
        boolean isSandbox = isolation == Isolation.SANDBOX;
        if (isolation != Isolation.NONE) {
            needed.add(isSandbox ? SANDBOX : USER_NAMESPACES);
            if (annotations.containsKey(MOUNTS_FILE_SYSTEM)) {
                needed.add(isSandbox ? SANDBOX_FILE_SYSTEMS : IDMAPPED_FILE_SYSTEMS);
            }
        }
        if (isSandbox && annotations.containsKey("kubernetes.io/egress-bandwidth")) {
            needed.add(SANDBOX_BANDWIDTH);
        }
        return needed;
    }

    /** The runtime's report does not cover the kernel, which can idmap tmpfs since 6.3 and FUSE since 6.12. */
    public static Set<RuntimeFeature> offeredBy(Node node) {
        NodeStatus status = Objects.requireNonNullElseGet(node.getStatus(), NodeStatus::new);
        Set<RuntimeFeature> offered = EnumSet.noneOf(RuntimeFeature.class);
        for (NodeRuntimeHandler handler : status.getRuntimeHandlers()) {
            String name = Objects.requireNonNullElse(handler.getName(), "");
            if (name.equals(SANDBOX_HANDLER)) {
                offered.add(SANDBOX);
            } else if (name.isEmpty()
                    && handler.getFeatures() != null
                    && Boolean.TRUE.equals(handler.getFeatures().getUserNamespaces())
                    && hasKernel(status, 6, 3)) {
                offered.add(USER_NAMESPACES);
            }
        }
        if (offered.contains(USER_NAMESPACES)
                && hasKernel(status, 6, 12)
                && status.getConditions().stream().anyMatch(condition -> IDMAP_CONDITION.equals(condition.getType()))) {
            offered.add(IDMAPPED_FILE_SYSTEMS);
        }
        return offered;
    }

    private static boolean hasKernel(NodeStatus status, int major, int minor) {
        Matcher version = KERNEL.matcher(
                status.getNodeInfo() == null
                        ? ""
                        : String.valueOf(status.getNodeInfo().getKernelVersion()));
        if (!version.lookingAt()) {
            return false;
        }
        int found = Integer.parseInt(version.group(1));
        return found > major || (found == major && Integer.parseInt(version.group(2)) >= minor);
    }
}
