// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.cgroup.ZoneCgroups;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.down.Down;
import net.statemesh.launcher.down.Purge;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.EdgeFile;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.network.Firewall;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.network.NodeMounts;
import net.statemesh.launcher.network.OpenPorts;
import net.statemesh.launcher.network.Underlay;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.power.VirtualNode;
import net.statemesh.launcher.preflight.Packages;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.preflight.Preflight;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.program.NodeShare;
import net.statemesh.launcher.program.RegistryProgram;
import net.statemesh.launcher.program.Renewal;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.supervisor.SupervisorProcess;

/** Brings a zone from whatever state it is in (new, stopped, crashed, half running, running) to ready. */
public final class Up {
    private static final int FIRST_API_PORT = 6440;

    private boolean addsBridge;
    private final ZoneFolder folder;
    private final UpOptions options;
    private final Progress progress;
    private final Clock clock;
    private final Environment environment;
    private final BillingChoice billing;
    private Preparation preparation = _ -> {};
    private boolean usesRegionChain;

    /** A further step, once the zone has its network and before it gets certificates and configuration files. */
    public interface Preparation {
        void prepare(Site site) throws IOException;
    }

    public Up(ZoneFolder folder, UpOptions options, Progress progress, Clock clock, Environment environment) {
        this(folder, options, BillingChoice.UNCHANGED, progress, clock, environment);
    }

    public Up(
            ZoneFolder folder,
            UpOptions options,
            BillingChoice billing,
            Progress progress,
            Clock clock,
            Environment environment) {
        this.billing = billing;
        this.folder = folder;
        this.options = options;
        this.progress = progress;
        this.clock = clock;
        this.environment = environment;
    }

    /** {@link LauncherErrors#BAD_OPTION} for what no zone can be. */
    public void check() {
        ZonePlan.check(options);
        ZonePlan.checkFolder(folder.root());
    }

    /** Makes {@link #run} add a development bridge, which the zone then keeps. */
    public void addBridge() throws IOException {
        boolean hasChain = options.validators().isPresent()
                ? options.validators().orElseThrow() > 0
                : ChainRecord.in(folder)
                        .map(chain -> !chain.validators().isEmpty())
                        .orElse(true);
        if (!hasChain) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION, "--bridge needs a zone with its own chain.", "add --validators 1");
        }
        addsBridge = true;
    }

    /** Does it, as root. */
    public UpResult run() throws IOException {
        Engine.EMBEDDED.require(folder, "--engine embedded");
        return locked(this::runAlone);
    }

    /** The same with a further step. */
    public UpResult run(Preparation step) throws IOException {
        preparation = step;
        usesRegionChain = true;
        return run();
    }

    /** The same on upstream Kubernetes. A zone that does not become ready keeps running, so that the next call resumes. */
    public UpResult runOnKubernetes(Optional<Path> binaries) throws IOException {
        return runOnKubernetes(binaries, List.of(folder));
    }

    /** The same for one of these zones, which share the chain of the first. */
    public UpResult runOnKubernetes(Optional<Path> binaries, List<ZoneFolder> region) throws IOException {
        Engine.KUBERNETES.require(folder, "--engine kubernetes");
        return locked(() -> runMachines(binaries, region));
    }

    private interface Work {
        UpResult run() throws IOException;
    }

    private UpResult runMachines(Optional<Path> binaries, List<ZoneFolder> region) throws IOException {
        Optional<LocalNetwork> network = LocalNetwork.plan(region.getFirst(), region.size() > 1, options);
        Optional<Boolean> elections = options.validators().equals(OptionalInt.of(0))
                ? Optional.of(ChainPlan.hasElections(folder, options))
                : options.elections();
        if (addsBridge && !elections.orElse(Files.notExists(folder.kubeconfig()) || Files.exists(folder.chainJson()))) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "--bridge needs a chain, and a zone of --engine kubernetes has one only with elections.",
                    "start a zone without --no-elections");
        }
        Optional<ZoneRecord> existing = JsonFile.read(folder.zoneJson(), ZoneRecord.class);
        if (existing.isPresent()) {
            ZonePlan.refuseChanges(existing.get(), Optional.empty(), options);
            Underlay.requireOwn(folder, existing.get().network());
        }
        Optional<Integer> claimed = Underlay.existing(folder);
        EdgeSettings edge = ZonePlan.edge(new EdgeFile(folder), options, false);
        title(existing, claimed.isPresent());
        Preflight.requireKernel();
        Preflight.requireDisk(folder.root());
        packages(existing.isEmpty());
        if (billing.enabled().orElse(existing.isEmpty() && elections.orElse(true))) {
            Host.requirePackages(
                    List.of(LedgerDatabase.PACKAGE), options.install(), text -> progress.doing("packages", text));
        }
        Host.requirePackages(KubernetesStart.PACKAGES, options.install(), text -> progress.doing("packages", text));
        requirePorts(existing, edge);
        ZoneRecord zone = existing.isPresent()
                ? existing.get()
                : ZonePlan.fresh(
                        options,
                        claimed.isPresent() ? claimed.get() : Underlay.claim(folder),
                        ControlMachine.API_PORT,
                        ControlMachine.REGISTRY_PORT);
        Engine.markKubernetes(folder);
        JsonFile.write(folder.zoneJson(), zone);
        if (region.size() > 1) {
            RegionRecord.write(folder, LocalNetwork.NAME, region);
        }
        if (addsBridge) {
            DevBridge.enable(folder.root());
        }
        List<String> nodes =
                new KubernetesStart(folder, zone, binaries, network, options, progress).run(elections, billing);
        HostBridge.start(new Site(folder, zone), searchPath(), progress, clock);
        Readiness readiness = new Readiness(folder, List.of(), clock, what -> progress.doing("waiting", what));
        return new UpResult(
                zone.name(),
                folder.kubeconfig().toString(),
                folder.caCertificate().toString(),
                zone.httpsPort(),
                nodes,
                options.bare() || nodes.isEmpty() ? null : Example.serve(folder, edge, readiness, progress));
    }

    private UpResult locked(Work work) throws IOException {
        check();
        ZonePlan.checkEmpty(folder);
        options.electionRules().ifPresent(new OwnChain(folder)::requireRules);
        boolean fresh = !Files.exists(folder.root());
        Optional<Person> person = Person.behindRoot(environment.variables());
        if (person.isPresent()) {
            makeHis(person.get());
        }
        try (ZoneLock _ = ZoneLock.take(folder)) {
            return work.run();
        } finally {
            if (fresh && !Files.exists(folder.zoneJson())) {
                Purge.run(folder);
            }
        }
    }

    /** A new zone, and below his home folder also one that is there and root's. */
    private void makeHis(Person person) throws IOException {
        person.makeFolder(folder.root());
        if (!Files.exists(folder.zoneJson()) || person.hasAtHome(folder.root())) {
            person.own(folder.root());
        }
    }

    private UpResult runAlone() throws IOException {
        Optional<ZoneRecord> existing = JsonFile.read(folder.zoneJson(), ZoneRecord.class);
        if (existing.isPresent()) {
            ZonePlan.refuseChanges(existing.get(), ChainRecord.in(folder), options);
        }
        boolean elections = ChainPlan.hasElections(folder, options);
        Optional<BillingRecord> billed = billing.plan(
                folder,
                existing.isEmpty(),
                usesRegionChain || ChainPlan.count(ChainRecord.in(folder), options.validators()) > 0
                        ? BillingChoice.ZoneChain.OWN
                        : BillingChoice.ZoneChain.NONE);
        boolean running = new SupervisorProcess(folder).running().isPresent();
        EdgeSettings edge = ZonePlan.edge(new EdgeFile(folder), options, running);
        title(existing, running);
        Preflight.requireKernel();
        Preflight.requireDisk(folder.root());
        packages(existing.isEmpty());
        if (!running) {
            requirePorts(existing, edge);
        }
        if (billed.isPresent()) {
            billing.apply(folder, billed.get(), options.install(), text -> progress.doing("packages", text));
        }
        return start(existing, running, elections, edge);
    }

    /** A zone that did not run before and does not become ready is stopped again; its logs stay. */
    private UpResult start(Optional<ZoneRecord> existing, boolean ranBefore, boolean elections, EdgeSettings edge)
            throws IOException {
        try {
            ZoneRecord zone = ground(existing, elections, edge);
            Site site = new Site(folder, zone);
            Launch launch = new Launch(site, Product.running(), searchPath());
            boolean isolationChanged = existing.filter(
                            before -> !before.allowUnisolated().equals(zone.allowUnisolated()))
                    .isPresent();
            return new Start(site, launch, environment.home(), progress, clock).run(options.bare(), isolationChanged);
        } catch (IOException | RuntimeException e) {
            if (!ranBefore) {
                stopAgain(e);
            }
            throw e;
        }
    }

    private void stopAgain(Exception why) {
        try {
            new Down(folder).run();
        } catch (IOException | StateMeshException e) {
            why.addSuppressed(e);
        }
    }

    private void title(Optional<ZoneRecord> existing, boolean running) {
        int nodes =
                existing.map(zone -> zone.nodes().size()).orElse(options.nodes().orElse(ZonePlan.DEFAULT_NODES));
        progress.title("StateMesh on this machine · zone "
                + existing.map(ZoneRecord::name).orElse(options.zone()) + " · " + nodes + " virtual node"
                + (nodes == 1 ? "" : "s") + (running ? " · already running" : ""));
    }

    private void packages(boolean isNewZone) {
        Packages packages = new Packages(searchPath());
        List<RequiredPackage> missing = packages.missing();
        if (!missing.isEmpty()) {
            if (!options.install()) {
                throw packages.refusal(missing);
            }
            progress.doing(
                    "packages",
                    "installing "
                            + String.join(
                                    " ",
                                    missing.stream().map(RequiredPackage::name).toList()));
            packages.install(missing, waiting -> progress.doing("packages", waiting));
        }
        if (isNewZone) {
            Host.prepareBuilds(options.install(), text -> progress.doing("packages", text));
            Host.prepareDatabases(options.install(), text -> progress.doing("packages", text));
        }
        progress.done(
                "packages",
                String.join(", ", Packages.versions(List.of("containerd", "runc", "docker-registry")))
                        + (missing.isEmpty() ? "" : " (installed just now)"));
        if (isNewZone) {
            RuntimeExecutables.versionsOn(System.getenv().getOrDefault("PATH", ""))
                    .problem()
                    .ifPresent(problem ->
                            progress.title("  ! runtime    Run only images that you trust, because " + problem + "."));
        }
    }

    private void requirePorts(Optional<ZoneRecord> existing, EdgeSettings edge) throws IOException {
        int https =
                existing.map(ZoneRecord::httpsPort).orElse(options.httpsPort().orElse(ZonePlan.DEFAULT_HTTPS_PORT));
        int http = existing.map(ZoneRecord::httpPort).orElse(options.httpPort().orElse(ZonePlan.DEFAULT_HTTP_PORT));
        List<Long> own = existing.isPresent() ? new ZoneCgroups(existing.get().network()).members() : List.of();
        Ports.require("--https-port", https, own);
        Ports.require("--http-port", http, own);
        if (edge.dnsPort() != 0) {
            Ports.require("--dns-port", edge.dnsPort(), own);
        }
        if (existing.isPresent() && Engine.of(folder) == Engine.EMBEDDED) {
            Ports.requireApi(existing.get().apiPort(), folder.zoneJson(), own);
            Ports.requireRegistry(existing.get().registry(), own);
        }
    }

    /** What the processes stand on: network, mounts, control groups, certificates. */
    private ZoneRecord ground(Optional<ZoneRecord> existing, boolean elections, EdgeSettings edge) throws IOException {
        ZoneRecord zone;
        if (existing.isPresent()) {
            Underlay.requireOwn(folder, existing.get().network());
            zone = existing.get();
        } else {
            Optional<Integer> claimed = Underlay.existing(folder);
            int network = claimed.isPresent() ? claimed.get() : Underlay.claim(folder);
            zone = ZonePlan.fresh(options, network, apiPort(network), registryPort(network));
        }
        zone = zone.withAllowUnisolated(options.allowUnisolated().orElse(zone.allowUnisolated()));
        JsonFile.write(folder.zoneJson(), zone);
        new EdgeFile(folder).write(edge);
        List<Long> own = new ZoneCgroups(zone.network()).members();
        JsonFile.write(
                folder.chainJson(),
                ChainPlan.of(ChainRecord.in(folder), options.validators(), zone.network(), own)
                        .withElections(elections));
        NetworkPlan plan = new NetworkPlan(zone.network(), zone.nodes().size());
        Underlay.ensure(folder, plan, OpenPorts.of(zone, new Site(folder, zone).edge(), plan.rootAddress()));
        Firewall.openApiToPods(zone.network(), zone.apiPort());
        NodeMounts.ensure(folder, zone.nodeNames());
        VirtualNode.restoreAll(folder, zone);
        long nodeBytes = NodeShare.memoryBytes(zone.nodes().size());
        new ZoneCgroups(zone.network()).ensure(zone.nodeNames(), nodeBytes, NodeShare.podBytes(nodeBytes));
        if (addsBridge) {
            DevBridge.enable(folder.root());
        }
        new Prometheus(folder).enableIfAvailable(options.install(), text -> progress.doing("metrics", text));
        ValidatorProgram.foundIfAbsent(new Site(folder, zone), options.rulesOfNewChain());
        preparation.prepare(new Site(folder, zone));
        new Renewal(folder, clock).run(zone);
        return zone;
    }

    /** Each network has its own series of ports, so two zones that start at the same moment do not take the same port. */
    private static int apiPort(int network) {
        return Ports.firstFree(
                        FIRST_API_PORT + network - NetworkPlan.FIRST_OCTET,
                        NetworkPlan.LAST_OCTET - NetworkPlan.FIRST_OCTET + 1)
                .orElseThrow();
    }

    /** A registry of the machine's user, or of the package itself, may listen at all addresses. */
    private static int registryPort(int network) throws IOException {
        return Ports.firstFreeAt(new NetworkPlan(network, 1).rootAddress(), RegistryProgram.PORT)
                .orElseThrow();
    }

    private String searchPath() {
        return environment.variables().getOrDefault("PATH", "");
    }
}
