// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.service.Service;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;

/** The router of a control machine. Routers hold TLS keys, so they never run on operators' machines. */
record ControlRouter(ControlMachine machine) implements ControlComponent {
    static final int STATUS_PORT = 19_631;

    @Override
    public String name() {
        return IngressProgram.NAME;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return List.of(IngressProgram.IDENTITY);
    }

    @Override
    public List<Port> ports() {
        ZoneSettings zone = machine.settings();
        return List.of(
                Port.tcp(zone.httpsPort()),
                Port.udp(zone.httpsPort()),
                Port.tcp(zone.httpPort()),
                Port.tcp(STATUS_PORT));
    }

    @Override
    public Service configure() throws IOException {
        ZoneFolder folder = machine.folder();
        ZoneSettings zone = machine.settings();
        Path home = machine.home(name());
        List<String> https = List.of("[::]:" + zone.httpsPort());
        int dnsPort = zone.edge().dnsPort();
        RouterConfig config = new RouterConfig(
                machine.kubeconfig(name()),
                https,
                List.of("[::]:" + zone.httpPort()),
                List.of(),
                "127.0.0.1:" + STATUS_PORT,
                folder.caCertificate(),
                folder.key(ZonePki.PUBLIC_CA),
                home,
                home.resolve("access.log"),
                0,
                Limits.DEFAULTS,
                https,
                dnsPort == 0 ? List.of() : List.of(interfaceAddress(dnsPort) + ":" + dnsPort),
                ZoneConsole.endpoint(folder, ZoneConsole.CONTROL_PORT));
        Path file = IngressProgram.config(folder);
        PrivateFile.write(file, config.toJson());
        return Host.product(name(), "StateMesh zone: router", IngressProgram.NAME, "--config", file.toString())
                .reading(file)
                .confinedTo(home);
    }

    /** Public DNS binds one address, because systemd-resolved and cluster DNS use port 53 on others. Connecting sends no packet. */
    private String interfaceAddress(int port) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(machine.address(), port));
            return socket.getLocalAddress().getHostAddress();
        }
    }

    @Override
    public Optional<String> missing() {
        return HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + STATUS_PORT + "/readyz");
    }
}
