// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.region;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import net.statemesh.cli.Session;
import net.statemesh.directory.RegionErrors;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.network.GatewayNamespace;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.up.Progress;
import net.statemesh.launcher.up.Up;
import net.statemesh.launcher.up.UpOptions;
import net.statemesh.launcher.up.UpResult;

/** Starts several local zones as one region. The first zone runs the chain, and the others use it and its account. */
public final class LocalRegion {
    static final String NAME = "local";
    private static final int MAX_ZONES = 4;

    /** What {@code up -o json} prints: the fields of the first zone, and then all zones. */
    public record Result(@JsonUnwrapped UpResult first, String region, List<UpResult> zones) {}

    private final Session session;
    private final UpOptions options;
    private final Progress progress;
    private final List<ZoneFolder> folders;

    private LocalRegion(Session session, UpOptions options, Progress progress, List<ZoneFolder> folders) {
        this.session = session;
        this.options = options;
        this.progress = progress;
        this.folders = folders;
    }

    /** Returns nothing for a single zone. It refuses options that cannot work, and changes nothing. */
    public static Optional<LocalRegion> plan(
            Session session, ZoneFolder folder, OptionalInt zones, UpOptions options, Progress progress)
            throws IOException {
        List<ZoneFolder> members = RegionRecord.members(folder);
        int least = Math.max(1, members.size());
        int count = zones.orElse(least);
        if (count < least || count > MAX_ZONES) {
            throw RegionErrors.error(
                    LauncherErrors.BAD_OPTION,
                    "--zones '" + count + "' is not accepted.",
                    "use " + least + " to " + MAX_ZONES + "; a region can grow, but not shrink");
        }
        if (count == 1) {
            return Optional.empty();
        }
        ZoneFolder first = members.isEmpty() ? folder : members.getFirst();
        List<ZoneFolder> folders = new ArrayList<>(List.of(first));
        IntStream.range(1, count)
                .forEach(index ->
                        folders.add(new ZoneFolder(Path.of(numbered(first.root().toString(), index)))));
        LocalRegion region = new LocalRegion(session, options, progress, folders);
        region.check();
        return Optional.of(region);
    }

    private void check() throws IOException {
        ZoneFolder first = folders.getFirst();
        if (options.validators()
                        .orElse(ChainRecord.in(first)
                                .map(chain -> chain.validators().size())
                                .orElse(1))
                == 0) {
            throw RegionErrors.error(
                    LauncherErrors.BAD_OPTION,
                    "--zones needs a chain, because zones find each other in its registry.",
                    "use --validators 1");
        }
        if (JsonFile.read(first.zoneJson(), ZoneRecord.class)
                .map(ZoneRecord::name)
                .orElse(options.zone())
                .equals(NAME)) {
            throw RegionErrors.error(
                    RegionErrors.NAME_TAKEN,
                    "'" + NAME + "' is the name of the region, so a zone cannot have it.",
                    "choose another name with --zone");
        }
        for (ZoneFolder other : folders.subList(1, folders.size())) {
            if ((Files.exists(other.certificate(ZonePki.ZONE_CA)) || Engine.of(other) == Engine.KUBERNETES)
                    && RegionRecord.members(other).indexOf(first) != 0) {
                throw RegionErrors.error(
                        RegionErrors.NAME_TAKEN,
                        other.root() + " holds a zone that does not belong to this region.",
                        "start the region in another folder: --data DIR");
            }
        }
    }

    /**
     * Starts the zones in order. A zone that is ready keeps running if a later one fails, and the next call resumes.
     *
     * @param bridge whether to add a development bridge, which the first zone runs for all
     * @param starter creates the start of one zone
     */
    public Result start(boolean bridge, BiFunction<ZoneFolder, UpOptions, Up> starter) throws IOException {
        Host.requirePackages(MeshService.packages(), options.install(), text -> progress.doing("packages", text));
        Up withChain = starter.apply(folders.getFirst(), options);
        if (bridge) {
            withChain.addBridge();
        }
        List<UpResult> results = new ArrayList<>(List.of(withChain.run(this::prepare)));
        Site first = Site.in(folders.getFirst());
        LocalRegistry registry = new LocalRegistry(session, first, progress);
        registry.register(first);
        for (int index = 1; index < folders.size(); index++) {
            results.add(starter.apply(folders.get(index), furtherOptions(first, index, OptionalInt.of(0)))
                    .run(site -> {
                        prepare(site);
                        registry.shareWith(site);
                    }));
        }
        return new Result(results.getFirst(), NAME, results);
    }

    /** The same on upstream Kubernetes, where each zone registers itself. */
    public Result startOnKubernetes(
            boolean bridge, Optional<Path> binaries, BiFunction<ZoneFolder, UpOptions, Up> starter) throws IOException {
        Up first = starter.apply(folders.getFirst(), options);
        if (bridge) {
            first.addBridge();
        }
        List<UpResult> results = new ArrayList<>(List.of(first.runOnKubernetes(binaries, folders)));
        for (int index = 1; index < folders.size(); index++) {
            results.add(starter.apply(
                            folders.get(index), furtherOptions(Site.in(folders.getFirst()), index, OptionalInt.empty()))
                    .runOnKubernetes(binaries, folders));
        }
        return new Result(results.getFirst(), NAME, results);
    }

    private void prepare(Site site) throws IOException {
        Path home = RegionRecord.home(site.folder());
        GatewayKeys.readOrGenerate(home).store(home);
        RegionRecord.write(site.folder(), NAME, folders);
        new GatewayNamespace(site.zone().network()).ensure(site.zone().nodes());
    }

    /** A further zone is like the first, but has the next free ports and no example. */
    private UpOptions furtherOptions(Site first, int index, OptionalInt validators) {
        ZoneRecord zone = first.zone();
        OptionalInt https = OptionalInt.empty();
        OptionalInt http = OptionalInt.empty();
        if (!Files.exists(folders.get(index).zoneJson())) {
            https = Ports.firstFree(zone.httpsPort() + 1);
            http = Ports.firstFree(zone.httpPort() + 1);
            http = http.equals(https) ? Ports.firstFree(https.orElseThrow() + 1) : http;
        }
        Map<String, String> edge = new HashMap<>(options.edge());
        edge.remove("udpPorts");
        edge.remove("tcpPorts");
        edge.computeIfPresent(
                "dnsPort",
                (_, port) -> port.matches("[1-9]\\d*") ? Integer.toString(Integer.parseInt(port) + index) : port);
        return new UpOptions(
                numbered(zone.name(), index),
                OptionalInt.of(zone.nodes().size()),
                zone.operators(),
                https,
                http,
                validators,
                options.install(),
                true,
                Optional.empty(),
                Optional.of(zone.domain()),
                edge,
                options.allowUnisolated(),
                Optional.empty(),
                options.alertDelay());
    }

    /** {@code local-1} is followed by {@code local-2}, and {@code demo} by {@code demo-2}. */
    private static String numbered(String first, int index) {
        return first.replaceFirst("-1$", "") + "-" + (index + 1);
    }
}
