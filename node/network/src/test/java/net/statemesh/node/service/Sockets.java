// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import net.statemesh.datapath.traffic.NetworkNamespace;

/** Clients and servers inside network namespaces. */
final class Sockets {
    static final String ANY = "0.0.0.0";
    private static final int RESPONSE_MILLIS = 20_000;

    /** The kernel completes a handshake between namespaces within the call, unless a packet is dropped. */
    private static final int DROPPED_MILLIS = 300;

    private Sockets() {}

    interface Handler {
        void serve(Socket socket) throws IOException;
    }

    /** Responds to each connection with the address that it came from. */
    static ServerSocket serve(NetworkNamespace at, int port) {
        return serve(
                at,
                port,
                socket -> socket.getOutputStream()
                        .write(socket.getInetAddress().getHostAddress().getBytes(StandardCharsets.UTF_8)));
    }

    static ServerSocket serve(NetworkNamespace at, int port, Handler handler) {
        ServerSocket server = at.in(() -> new ServerSocket(port, 1000));
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    handle(server.accept(), handler);
                }
            } catch (IOException e) {
                // the test has closed the server
            }
        });
        return server;
    }

    static void handle(Socket socket, Handler handler) {
        Thread.startVirtualThread(() -> {
            try (socket) {
                handler.serve(socket);
            } catch (IOException e) {
                // the peer is gone
            }
        });
    }

    static boolean connects(NetworkNamespace from, String source, String target, int port) {
        return from.in(() -> {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.bind(new InetSocketAddress(source, 0));
                socket.connect(new InetSocketAddress(target, port), DROPPED_MILLIS);
                return true;
            } catch (SocketTimeoutException | ConnectException | NoRouteToHostException e) {
                return false;
            }
        });
    }

    static String exchange(NetworkNamespace from, String target, int port, String request) {
        return from.in(() -> {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(new InetSocketAddress(target, port), RESPONSE_MILLIS);
                socket.setSoTimeout(RESPONSE_MILLIS);
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        });
    }
}
