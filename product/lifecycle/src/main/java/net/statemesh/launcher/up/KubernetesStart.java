// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.EdgeFile;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.network.OpenPorts;
import net.statemesh.launcher.network.Underlay;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.power.VirtualNode;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.process.DetachedProcess;
import net.statemesh.launcher.program.NodeShare;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;

/** Builds a zone in namespaces with the commands that an administrator and operators would run. */
final class KubernetesStart {
    /** Installed on the host, because the machines share its executables and cannot change its package database. */
    static final List<RequiredPackage> PACKAGES = Stream.concat(
                    MeshService.packages().stream(),
                    Stream.of(new RequiredPackage("socat", List.of("socat"), List.of())))
            .toList();

    /** Fewer than other zones have, because each forwarded port needs a process. */
    private static final int TCP_PORTS = 10;

    private static final Path INVITATION = Path.of("/etc/statemesh/node.invitation");
    private static final Path OPERATOR_KEY = Path.of("/etc/statemesh/operator.key");
    private static final Path OWNER_KEY = Path.of("/etc/statemesh/owner.key");
    private static final BigInteger OPERATOR_WEI = BigInteger.TEN.pow(21);

    /** The zone forgets a revoked node's invitation after a while. */
    private static final List<ErrorCode> REMOVED =
            List.of(EnrollmentErrors.REVOKED, EnrollmentErrors.UNKNOWN_INVITATION);

    private final ZoneFolder folder;
    private final ZoneRecord zone;
    private final List<String> installOptions;
    private final Progress progress;
    private final List<NamespaceMachine> machines;
    private final NamespaceMachine control;
    private final Optional<LocalNetwork> network;
    private final UpOptions options;

    /** Work on one machine. */
    interface Task<T> {
        T run(NamespaceMachine machine) throws IOException;
    }

    KubernetesStart(
            ZoneFolder folder,
            ZoneRecord zone,
            Optional<Path> binaries,
            Optional<LocalNetwork> network,
            UpOptions options,
            Progress progress) {
        this.options = options;
        this.network = network;
        this.folder = folder;
        this.zone = zone;
        this.installOptions = Stream.concat(
                        Stream.of("--no-install"), binaries.map(path -> "--binaries=" + path.toAbsolutePath()).stream())
                .toList();
        this.progress = progress;
        this.machines =
                NamespaceMachine.all(folder, zone).subList(0, 1 + zone.nodes().size());
        this.control = machines.getFirst();
    }

    /**
     * Returns the nodes that are in the zone.
     *
     * @param elections whether a new zone gets a chain; an existing zone keeps what it has
     */
    List<String> run(Optional<Boolean> elections, BillingChoice billing) throws IOException {
        ZoneFolder created = new ZoneFolder(control.onHost(ControlMachine.FOLDER));
        boolean hasChain = network.isPresent()
                || elections.orElse(!ControlMachine.isIn(created)
                        || ControlMachine.read(created).record().ownChain());
        prepareHost();
        // The first control machine needs the others for its quorum, and the validators for its chain.
        for (NamespaceMachine machine : NamespaceMachine.all(folder, zone)) {
            if (!machines.contains(machine)) {
                NamespaceMachine.add(folder, zone, machine.name());
            }
        }
        if (network.isPresent()) {
            network.get().found(zone, progress);
        }
        control.boot();
        create(created, hasChain, billing);
        export(created, hasChain);
        if (network.isPresent()) {
            network.get().sponsor(created, rpcUrl());
        }
        List<Integer> ports = new ArrayList<>(List.of(zone.httpsPort(), zone.httpPort()));
        ports.addAll(edge().everyTcpPort());
        for (int port : ports) {
            forward(port, "TCP4:" + control.node().address() + ":" + port + ",nodelay");
        }
        progress.done(
                control.name(), "runs the control plane at " + control.node().address());
        List<NamespaceMachine> nodes = machines.subList(1, machines.size());
        for (NamespaceMachine node : nodes) {
            node.boot();
            invite(node, hasChain);
        }
        List<String> joined = onAll(nodes, node -> join(node, hasChain)).stream()
                .flatMap(Optional::stream)
                .toList();
        progress.done("nodes", (joined.isEmpty() ? "none" : String.join(", ", joined)) + " joined through the mesh");
        return joined;
    }

    private void prepareHost() throws IOException {
        NetworkPlan plan = new NetworkPlan(zone.network(), zone.nodes().size());
        Underlay.ensure(
                folder,
                plan,
                plan.machines(),
                OpenPorts.of(zone, edge(), control.node().address()));
        VirtualNode.restoreAll(folder, zone);
        ZoneCgroups cgroups = new ZoneCgroups(zone.network());
        long machineBytes = NodeShare.memoryBytes(1);
        cgroups.ensure(machines.stream().map(NamespaceMachine::name).toList(), machineBytes, machineBytes);
        cgroups.prefer(control.name(), machines.size());
        for (String node : zone.nodeNames()) {
            cgroups.delegatePods(node);
        }
    }

    private void create(ZoneFolder created, boolean hasChain, BillingChoice billing) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "zone",
                "create",
                "--name=" + zone.name(),
                "--domain=" + zone.domain(),
                "--machine=" + control.name(),
                "--address=" + control.node().address(),
                "--allow-vulnerable-runtimes",
                "--no-backups",
                "--tcp-ports=" + tcpPorts(),
                "--https-port=" + zone.httpsPort(),
                "--http-port=" + zone.httpPort()));
        if (!hasChain) {
            command.add("--no-chain");
        }
        command.addAll(billing.switches());
        if (network.isPresent()) {
            command.addAll(networkOptions(network.get(), billing));
        } else if (hasChain && (options.electionRules().isPresent() || !new OwnChain(created).exists())) {
            command.add("--election-rules=" + options.rulesOfNewChain());
        }
        options.alertDelay().ifPresent(delay -> command.add("--alert-delay=" + delay.toSeconds() + "s"));
        try {
            install(control, command);
        } finally {
            Files.deleteIfExists(control.onHost(OWNER_KEY));
        }
    }

    /** The control machine has the owner's key only while it registers the zone. */
    private List<String> networkOptions(LocalNetwork shared, BillingChoice billing) throws IOException {
        shared.copyTo(control);
        List<String> words = new ArrayList<>(List.of("--network=" + LocalNetwork.FILE));
        ZoneFolder created = new ZoneFolder(control.onHost(ControlMachine.FOLDER));
        boolean isNew = !ControlMachine.isIn(created);
        boolean startsBilling = billing.enabled().orElse(isNew) && !BillingRecord.isIn(created);
        if (isNew || startsBilling) {
            PrivateFile.write(
                    control.onHost(OWNER_KEY), Files.readString(shared.first().accountKey()));
            words.addAll(List.of("--region=" + LocalNetwork.NAME, "--key=" + OWNER_KEY));
        }
        if (startsBilling && billing.sponsorsProjects().isEmpty()) {
            words.add("--sponsor-projects");
        }
        return words;
    }

    private String rpcUrl() {
        return new Site(folder, zone).chain().rpc();
    }

    /** Copies what the CLI needs from the control machine to the user's zone folder. */
    private void export(ZoneFolder created, boolean hasChain) throws IOException {
        PrivateFile.write(folder.kubeconfig(), Files.readString(created.kubeconfig()));
        PrivateFile.publish(folder.caCertificate(), Files.readString(created.caCertificate()));
        if (hasChain) {
            PrivateFile.write(
                    folder.accountKey(),
                    Files.readString(
                            network.map(LocalNetwork::first).orElse(created).accountKey()));
            ChainRecord chain = ChainPlan.of(
                    ChainRecord.in(folder),
                    OptionalInt.of(1),
                    zone.network(),
                    new ZoneCgroups(zone.network()).members());
            JsonFile.write(folder.chainJson(), chain.withElections(true));
            // The chain does not listen on the control machine's public address.
            forward(
                    chain.validators().getFirst().rpcPort(),
                    "EXEC:'nsenter --net=/run/netns/" + control.node().namespace() + " socat - TCP4:127.0.0.1:"
                            + ControlMachine.CHAIN_PORT + "'");
        }
    }

    private EdgeSettings edge() {
        return EdgeSettings.from(Map.of("tcpPorts", tcpPorts()));
    }

    private String tcpPorts() {
        return EdgeFile.tcpPorts(zone.network() - NetworkPlan.FIRST_OCTET, TCP_PORTS);
    }

    /** Forwards a port of the host's loopback interface, to which names below localhost resolve, to a socat address. */
    private void forward(int port, String target) throws IOException {
        if (Ports.isFree(port)) {
            DetachedProcess.start(
                    List.of(
                            "socat",
                            "-t",
                            "60",
                            "TCP4-LISTEN:" + port
                                    + ",bind=127.0.0.1,reuseaddr,fork,nodelay,backlog=256,max-children=1024",
                            target),
                    Map.of("PATH", System.getenv().getOrDefault("PATH", "")),
                    ZoneCgroups.membershipFiles(new ZoneCgroups(zone.network()).controlPath()).stream()
                            .map(Path::toString)
                            .toList(),
                    folder.log("forwarder"));
            new Readiness(folder, List.of(), Clock.systemUTC(), text -> progress.doing("waiting", text))
                    .await("forwarder", () -> ControlComponent.unlessListening("127.0.0.1", port));
        }
    }

    /** A machine keeps its invitation, because joining again with it resumes or repairs the node. */
    private void invite(NamespaceMachine node, boolean hasChain) throws IOException {
        if (Files.exists(node.onHost(INVITATION))) {
            return;
        }
        String data = "--data=" + ControlMachine.FOLDER;
        if (hasChain) {
            Transactor.shared(Chain.at(rpcUrl()), KeyFile.read(folder.accountKey()))
                    .send(Call.payment(
                            KeyFile.readOrMake(node.onHost(OPERATOR_KEY)).address(), OPERATOR_WEI));
        }
        String operator = zone.operatorOf(zone.nodes().get(zone.nodeNames().indexOf(node.name())));
        control.statemesh(
                List.of(
                        "zone",
                        "invite",
                        INVITATION.toString(),
                        "--name=" + node.name(),
                        "--operator=" + operator,
                        "--valid=30d",
                        "--cpu=" + Allocatable.LARGEST.cpuMillis() + "m",
                        "--memory=" + Allocatable.LARGEST.memoryBytes(),
                        data),
                _ -> {});
        Files.move(control.onHost(INVITATION), node.onHost(INVITATION));
    }

    /** Runs a task on all machines at the same time, and returns the results in their order. */
    static <T> List<T> onAll(List<NamespaceMachine> machines, Task<T> task) throws IOException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<T>> tasks = machines.stream()
                    .<Callable<T>>map(machine -> () -> task.run(machine))
                    .toList();
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(tasks)) {
                results.add(result.get());
            }
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof StateMeshException failure) {
                throw failure;
            }
            throw new IOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** Returns the machine's name, or empty if it has left or was revoked. Only the administrator can undo that. */
    private Optional<String> join(NamespaceMachine node, boolean hasChain) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "node",
                "join",
                INVITATION.toString(),
                "--cgroup-root=" + new ZoneCgroups(zone.network()).podsPath(node.name()),
                "--memory=" + NodeShare.podBytes(NodeShare.memoryBytes(machines.size()))));
        if (hasChain) {
            command.add("--operator-key=" + OPERATOR_KEY);
        }
        try {
            install(node, command);
            return Optional.of(node.name());
        } catch (StateMeshException e) {
            if (e.evidence().stream()
                    .noneMatch(line -> REMOVED.stream().anyMatch(code -> line.contains(code.toString())))) {
                throw e;
            }
            progress.title("  ! %-10s is no longer in the zone. To add it again, run these commands and repeat 'up':"
                    .formatted(node.name()));
            progress.title("      statemesh dev node exec " + node.name() + " -- statemesh node leave --force --yes");
            progress.title("      statemesh zone invite " + node.onHost(INVITATION) + " --name NEW-NAME");
            return Optional.empty();
        }
    }

    private void install(NamespaceMachine machine, List<String> command) throws IOException {
        machine.statemesh(
                Stream.concat(command.stream(), installOptions.stream()).toList(), line -> {
                    if (line.matches("\\s+[✓…!].*")) {
                        progress.title("    %-10s %s".formatted(machine.name(), line.strip()));
                    }
                });
    }
}
