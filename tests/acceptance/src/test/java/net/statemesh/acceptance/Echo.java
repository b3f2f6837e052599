// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Clients of an echo server behind a TCP or UDP entrypoint. */
final class Echo {
    private static final int REPLY_TIMEOUT_MILLIS = 10_000;

    private Echo() {}

    static String overTls(Zone zone, URI url, String text) throws IOException {
        try (SSLSocket socket = (SSLSocket)
                zone.trust().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), url.getPort())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(List.of(new SNIHostName(url.getHost())));
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readNBytes(text.length()), StandardCharsets.UTF_8);
        }
    }

    static String overUdp(URI url, String text) throws IOException {
        byte[] sent = text.getBytes(StandardCharsets.UTF_8);
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(REPLY_TIMEOUT_MILLIS);
            socket.send(new DatagramPacket(sent, sent.length, InetAddress.getLoopbackAddress(), url.getPort()));
            DatagramPacket reply = new DatagramPacket(new byte[sent.length], sent.length);
            socket.receive(reply);
            return new String(reply.getData(), 0, reply.getLength(), StandardCharsets.UTF_8);
        }
    }
}
