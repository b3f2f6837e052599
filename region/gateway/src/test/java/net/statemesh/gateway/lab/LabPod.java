// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.lab;

import java.io.IOException;
import net.statemesh.mesh.lab.Machine;

/** A pod that echoes on TCP port 8080. */
public record LabPod(Machine node, String namespace, String address) {
    public static final String PAYLOAD = "customer-plaintext";

    /** Returns the command line that runs {@code command} in this pod. */
    public String inside(String command) {
        return "nsenter --net=/run/netns/" + namespace + " " + command;
    }

    public String sh(String command) throws IOException, InterruptedException {
        return node.sh(inside(command));
    }

    public boolean calls(String target, int timeoutSeconds) throws IOException, InterruptedException {
        return node.sh("echo " + PAYLOAD + " | "
                        + inside(
                                "socat -t 30 - TCP:" + target + ":8080,connect-timeout=" + timeoutSeconds + " || true"))
                .equals(PAYLOAD);
    }
}
