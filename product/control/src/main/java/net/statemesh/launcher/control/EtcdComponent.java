// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.cluster.etcd.EtcdClient;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;

/** The etcd member of a control machine. */
record EtcdComponent(ControlMachine machine) implements ControlComponent {
    @Override
    public String name() {
        return EtcdServer.SERVICE;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return List.of(new ZoneIdentity(
                EtcdServer.SERVER_IDENTITY,
                new Subject(machine.name()),
                Usage.CLIENT_AND_SERVER,
                List.of(),
                List.of("127.0.0.1", machine.address())));
    }

    @Override
    public List<Port> ports() {
        return List.of(
                Port.tcp(EtcdServer.CLIENT_PORT), Port.tcp(EtcdServer.PEER_PORT), Port.tcp(EtcdServer.STATUS_PORT));
    }

    @Override
    public Service configure() throws IOException {
        ControlRecord record = machine.record();
        Map<String, String> peers = record.phase() == ControlRecord.Phase.JOINING
                ? record.peers().stream().collect(Collectors.toMap(ControlMember::name, ControlMember::address))
                : Map.of();
        Service etcd = machine.etcd().configure(record.phase() == ControlRecord.Phase.CREATING, peers);
        return EtcdFirewall.before(etcd, machine, Host.hasSystemd());
    }

    @Override
    public Optional<String> missing() {
        return health("?exclude=" + EtcdClient.SPACE_ALARM);
    }

    /** Returns whether etcd works, but refuses writes for lack of space. */
    boolean isFull() {
        return health("").isPresent() && missing().isEmpty();
    }

    private Optional<String> health(String query) {
        return HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + EtcdServer.STATUS_PORT + "/health" + query);
    }
}
