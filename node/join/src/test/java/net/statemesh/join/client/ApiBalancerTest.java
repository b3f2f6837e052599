// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ApiBalancerTest {
    private final Parts parts = new Parts();

    @AfterEach
    void close() {
        parts.close();
    }

    @Test
    void aSuccessorCanBindThePortAsSoonAsTheBalancerIsClosed() throws IOException {
        List<InetSocketAddress> servers = List.of(server('a', 0).address());
        int port = FreePorts.one();
        for (int restart = 0; restart < 20; restart++) {
            try (ApiBalancer balancer = new ApiBalancer(port, servers)) {
                assertThat(read(connect(balancer))).isEqualTo("a");
            }
        }
    }

    @Test
    void aClientThatReconnectsReachesAnotherServer() throws IOException {
        ApiBalancer balancer = balancer(server('a', 0), server('b', 0));

        assertThat(List.of(read(connect(balancer)), read(connect(balancer)))).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void connectionsToAServerThatStoppedAcceptingAreClosedOnceAnotherAccepts() throws Exception {
        Server failing = server('a', 0);
        ApiBalancer balancer = balancer(failing);
        Socket stale = connect(balancer);
        assertThat(read(stale)).isEqualTo("a");
        balancer.use(List.of(failing.address(), server('b', 0).address()));
        failing.stop();

        assertThat(read(connect(balancer)) + read(connect(balancer))).isEqualTo("bb");
        assertThat(read(stale)).isEmpty();
    }

    /** k3s issue 11349: agents did not return to a server after all servers had failed in turn. */
    @Test
    void anyServerThatReturnsAfterAllHaveFailedIsUsedAtOnce() throws Exception {
        Server first = server('a', FreePorts.one());
        Server second = server('b', FreePorts.one());
        ApiBalancer balancer = balancer(first, second);
        first.stop();
        second.stop();
        assertThat(read(connect(balancer))).isEmpty();

        server('c', first.address().getPort());

        assertThat(read(connect(balancer))).isEqualTo("c");
    }

    /** RKE2 issue 6208: removing a server with open connections blocked the agent's balancer. */
    @Test
    void removingAServerClosesItsConnections() throws IOException {
        ApiBalancer balancer = balancer(server('a', 0));
        Socket open = connect(balancer);
        assertThat(read(open)).isEqualTo("a");

        balancer.use(List.of(server('b', 0).address()));

        assertThat(read(open)).isEmpty();
        assertThat(read(connect(balancer))).isEqualTo("b");
    }

    private record Server(ServerSocket socket, Thread thread) {
        InetSocketAddress address() {
            return (InetSocketAddress) socket.getLocalSocketAddress();
        }

        void stop() throws IOException, InterruptedException {
            socket.close();
            thread.join();
        }
    }

    /** Sends its name on each connection, and leaves the connection open. */
    private Server server(char name, int port) throws IOException {
        ServerSocket socket = parts.keep(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()));
        return new Server(socket, Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    parts.keep(socket.accept()).getOutputStream().write(name);
                }
            } catch (IOException _) {
                // The test has stopped it.
            }
        }));
    }

    private ApiBalancer balancer(Server... servers) throws IOException {
        return parts.keep(
                new ApiBalancer(0, Stream.of(servers).map(Server::address).toList()));
    }

    private Socket connect(ApiBalancer balancer) throws IOException {
        Socket socket = parts.keep(new Socket(InetAddress.getLoopbackAddress(), balancer.port()));
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static String read(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(1), UTF_8);
    }
}
