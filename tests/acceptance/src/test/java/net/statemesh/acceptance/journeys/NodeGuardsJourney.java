// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;

/** An application with a volume runs from the zone's registry, and an image on the node's LAN is never requested. */
final class NodeGuardsJourney extends Journey {
    NodeGuardsJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() throws IOException {
        try {
            awaitPage(deployPage("site", "guarded", "--volume=data:/data:320Mi"), "guarded");
            verify();
            pullFromLan();
        } finally {
            setup.admin().kubectl("delete", "project", customer.name(), "--wait=false");
        }
    }

    @Override
    void verify() {
        JsonNode pod = awaitReplicas(owner(), "site", 1).getFirst();
        String node = pod.at("/spec/nodeName").asText();
        exec(owner(), pod, "echo x >/data/log && busybox sync /data/log").succeeded();
        assertThat(setup.admin()
                        .kubectl(
                                "get",
                                "configmap/directory",
                                "-n",
                                "statemesh-volumes",
                                "-o",
                                "jsonpath={.data.directory\\.json}")
                        .json()
                        .at("/directory/nodeAddresses/" + node))
                .isEqualTo(pod.at("/status/hostIP"));
        assertThat(setup.admin()
                        .kubectl("get", "validatingadmissionpolicybindings")
                        .succeeded())
                .contains("statemesh-node-events");
        eventually(
                () -> assertThat(owner().kubectl("get", "events").succeeded()).contains("Started"));
    }

    /** The first address of the zone's bridge belongs to this host. */
    private void pullFromLan() throws IOException {
        String host = setup.addressOf("node-1").replaceFirst("\\d+$", "1");
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(host, 0))) {
            server.configureBlocking(false);
            String address = host + ":" + server.socket().getLocalPort();
            owner().kubectl("create", "job", "lan", "--image=" + address + "/image:1")
                    .succeeded();
            eventually(() -> assertThat(owner().kubectl("get", "events").succeeded())
                    .contains("Failed to pull image \"" + address));
            assertThat(owner().kubectl("get", "events").succeeded())
                    .contains(address + ": connect: connection refused");
            assertThat(server.accept()).isNull();
            assertThat(owner().kubectl("get", "pods", "--selector=job-name=lan", "-o", "json")
                            .json()
                            .at("/items/0/spec/containers/0/imagePullPolicy")
                            .asText())
                    .isEqualTo("Always");
        }
    }
}
