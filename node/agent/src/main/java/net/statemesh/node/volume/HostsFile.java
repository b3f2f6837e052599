// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.node.naming.PodNames;

/**
 * Renders a pod's {@code /etc/hosts} with loopback, its own names and its host aliases. Fields are separated by tabs,
 * as by the kubelet.
 */
final class HostsFile {
    private static final String LOOPBACK = """
            127.0.0.1\tlocalhost
            ::1\tlocalhost ip6-localhost ip6-loopback
            """;

    private HostsFile() {}

    static byte[] of(Pod pod, String podIp) {
        StringBuilder text = new StringBuilder(LOOPBACK);
        if (!podIp.isEmpty()) {
            // The FQDN comes first, because the first name is the canonical one that `hostname -f` prints.
            text.append(line(
                    podIp,
                    Stream.concat(PodNames.fullName(pod).stream(), Stream.of(PodNames.hostname(pod)))
                            .toList()));
        }
        for (HostAlias alias : pod.getSpec().getHostAliases()) {
            text.append(line(alias.getIp(), alias.getHostnames()));
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String line(String address, List<String> names) {
        return address + '\t' + String.join("\t", names) + '\n';
    }
}
