// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NodePortsTest {

    private static final String NODE = "127.0.0.11";
    private static final String POD = "127.0.1.2";

    private final NodePorts ports = new NodePorts(NODE, List.of(Ipv4Range.of("127.0.1.0/24")));
    private int port;

    @BeforeEach
    void findPort() throws IOException {
        try (ServerSocket free = listen(NODE)) {
            port = free.getLocalPort();
        }
    }

    @AfterEach
    void close() {
        ports.close();
    }

    @Test
    void podAnswersAClientThatHasFinishedSendingAndThePortGoesWithItsService() throws IOException {
        try (ServerSocket pod = listen(POD)) {
            expose(pod);
            try (Socket client = connect();
                    Socket accepted = pod.accept()) {
                client.getOutputStream().write(new byte[] {1, 2});
                client.shutdownOutput();
                accepted.getOutputStream().write(accepted.getInputStream().readAllBytes().length);
                accepted.shutdownOutput();
                assertThat(client.getInputStream().readAllBytes()).containsExactly(2);
            }
        }
        ports.services(List::of, List::of);
        await().untilAsserted(() ->
                assertThatThrownBy(() -> new Socket(NODE, port).close()).isInstanceOf(ConnectException.class));
    }

    @Test
    void addressThatIsNoPodsIsNotConnectedTo() throws IOException {
        try (ServerSocket other = listen("127.0.2.2")) {
            expose(other);
            try (Socket client = connect()) {
                assertThat(client.getInputStream().read()).isNegative();
            }
        }
    }

    private Socket connect() throws IOException {
        Socket client = await().ignoreException(ConnectException.class)
                .until(() -> new Socket(NODE, port), Socket::isConnected);
        client.setSoTimeout(20_000);
        return client;
    }

    private static ServerSocket listen(String address) throws IOException {
        ServerSocket server = new ServerSocket(0, 8, InetAddress.getByName(address));
        server.setSoTimeout(20_000);
        return server;
    }

    private void expose(ServerSocket target) {
        Service service = new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .endMetadata()
                .withNewSpec()
                .addNewPort()
                .withPort(80)
                .withNodePort(port)
                .endPort()
                .endSpec()
                .build();
        EndpointSlice slice = new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .addToLabels("kubernetes.io/service-name", "web")
                .endMetadata()
                .withAddressType("IPv4")
                .addNewEndpoint()
                .withAddresses(target.getInetAddress().getHostAddress())
                .endEndpoint()
                .addNewPort()
                .withPort(target.getLocalPort())
                .endPort()
                .build();
        ports.services(() -> List.of(service), () -> List.of(slice));
    }
}
