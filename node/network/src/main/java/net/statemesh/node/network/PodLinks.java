// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.datapath.link.NodeLinks;
import net.statemesh.datapath.link.PodAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.SandboxLink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of {@link CniPlugin} on a Unix socket, by creating and deleting the veth pairs of pods. Requests
 * run concurrently, and are trusted because only the socket's owner can connect. Closing leaves pods connected.
 */
public final class PodLinks implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 1 << 20;
    /** Interface names have at most 15 characters, including the prefix. */
    private static final int NAME_CHARACTERS = 11;

    private static final int FAILED = 100;
    private static final Logger LOG = LoggerFactory.getLogger(PodLinks.class);

    private final NodeLinks links;
    private final PodAddresses addresses;
    private final SandboxGuard guard;
    private final ServerSocketChannel server;

    /** Connects pods without filtering their traffic. */
    public PodLinks(NodeLinks links, PodAddresses addresses, Path socket) {
        this(links, addresses, socket, (_, _, _) -> {});
    }

    /** Listens for the plugin at {@code socket}, and connects only the sandboxes that {@code guard} has protected. */
    public PodLinks(NodeLinks links, PodAddresses addresses, Path socket, SandboxGuard guard) {
        this.guard = guard;
        this.links = links;
        this.addresses = addresses;
        try {
            links.prepare();
            Files.deleteIfExists(socket);
            server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().name("pod links").start(this::serve);
    }

    /** Frees the addresses of all other sandboxes. */
    public void keepOnly(Set<String> sandboxIds) {
        addresses.keepOnly(sandboxIds);
    }

    private void serve() {
        while (server.isOpen()) {
            try {
                SocketChannel asking = server.accept();
                Thread.ofVirtual().name("pod link").start(() -> answer(asking));
            } catch (IOException e) {
                if (server.isOpen()) {
                    LOG.warn("a CNI request could not be accepted: {}", e.getMessage());
                }
            }
        }
    }

    private void answer(SocketChannel asking) {
        try (asking) {
            byte[] request = Channels.newInputStream(asking).readNBytes(MAX_REQUEST_BYTES);
            asking.write(StandardCharsets.UTF_8.encode(answer(new String(request, StandardCharsets.UTF_8))));
        } catch (IOException e) {
            LOG.warn("the response to a CNI request could not be sent: {}", e.getMessage());
        }
    }

    /** Returns the plugin's exit code, a newline, and its output. */
    private String answer(String text) {
        try {
            CniRequest request = CniRequest.parse(text);
            return "0\n" + (request.plugin().equals(CniPlugin.LOOPBACK) ? loopback(request) : pod(request));
        } catch (StateMeshException | KernelException | UncheckedIOException e) {
            LOG.warn("a CNI request failed: {}", e.getMessage());
            return "1\n" + result().put("code", FAILED).put("msg", e.getMessage());
        }
    }

    private String loopback(CniRequest request) {
        return switch (request.command()) {
            case "ADD" -> {
                NodeLinks.raiseLoopback(request.namespace());
                yield result().toString();
            }
            case "VERSION" -> versions();
            default -> "";
        };
    }

    private String pod(CniRequest request) {
        String outer = "veth"
                + request.container()
                        .substring(
                                0, Math.min(NAME_CHARACTERS, request.container().length()));
        return switch (request.command()) {
            case "ADD" -> add(request, outer);
            case "CHECK" -> {
                if (!links.exists(outer)) {
                    throw new KernelException("the link " + outer + " of sandbox " + request.container() + " is gone");
                }
                yield "";
            }
            case "DEL" -> {
                remove(request, outer);
                yield "";
            }
            case "VERSION" -> versions();
            default ->
                throw new KernelException(
                        "the command is '" + request.command() + "'; ADD, CHECK, DEL and VERSION are known");
        };
    }

    private String add(CniRequest request, String outer) {
        Ipv4Range address = addresses.take(request.container());
        try {
            String mac = links.connect(outer, request.link(), request.namespace(), address);
            guard.protect(
                    request.container(),
                    request.podUid(),
                    new SandboxLink(outer, mac, address.toString(), request.namespace()));
            return connected(request, outer, address, mac);
        } catch (RuntimeException e) {
            remove(request, outer);
            throw e;
        }
    }

    private void remove(CniRequest request, String outer) {
        links.remove(outer);
        addresses.free(request.container());
    }

    private String connected(CniRequest request, String outer, Ipv4Range address, String mac) {
        ObjectNode result = result();
        var ends = result.putArray("interfaces");
        ends.addObject().put("name", outer).put("mac", links.mac());
        ends.addObject().put("name", request.link()).put("mac", mac).put("sandbox", request.namespace());
        result.putArray("ips")
                .addObject()
                .put("version", "4")
                .put("interface", 1)
                .put("address", address + "/32")
                .put("gateway", links.gateway().toString());
        result.putArray("routes").addObject().put("dst", "0.0.0.0/0");
        return result.toString();
    }

    private static String versions() {
        ObjectNode versions = result();
        versions.putArray("supportedVersions").add("0.3.0").add("0.3.1").add(CniConfig.VERSION);
        return versions.toString();
    }

    private static ObjectNode result() {
        return Json.object().put("cniVersion", CniConfig.VERSION);
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
