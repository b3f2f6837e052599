// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Access;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.Egress;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.UpdateStrategy;
import net.statemesh.api.validation.ApplicationValidation;
import net.statemesh.api.validation.HostOwners;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.manifest.Schema;
import net.statemesh.images.BuildOptions;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * Translates a compose project into a {@link Stack}. It writes nothing. Mistakes are returned as findings, so the
 * caller must look for blocking ones. Only the project's size limit throws. It validates each selected service as an
 * Application, but not against objects that exist in the zone.
 */
public final class Translation {
    /** Matches proxies that resolve a name only at startup. */
    private static final Pattern RESOLVES_ONCE = Pattern.compile("(.*/)?(nginx|openresty|haproxy)[^/]*");

    private static final Schema SCHEMA = Schema.ofApplications();

    private final ComposeProject project;
    private final Findings findings;
    private final Amounts amounts;
    private final Selection selection;
    private final Networks networks;
    private final Names names;
    private final Secrecy secrecy;
    private final SecretKeeper keeper;
    private final boolean embedded;
    private final SharedVolumes shared;
    private final PublicPorts publicPorts;

    private Translation(
            ComposeProject project,
            Selection selection,
            boolean embedded,
            PublicPorts publicPorts,
            SecretKeeper keeper) {
        this.embedded = embedded;
        this.publicPorts = publicPorts;
        this.shared = new SharedVolumes(project, selection.inOrder());
        this.project = project;
        this.findings = project.findings();
        this.amounts = new Amounts(findings);
        this.selection = selection;
        this.networks = new Networks(project);
        this.names = new Names(project, embedded);
        this.keeper = keeper;
        this.secrecy = Secrecy.of(project);
    }

    /**
     * Translates a project for a zone with the embedded API server. The result includes the findings from reading.
     *
     * @param only the one service to deploy with its dependencies, or null for all services of the profiles
     */
    public static Stack of(
            ComposeProject project,
            List<String> profiles,
            @Nullable String only,
            ZoneSettings zone,
            SecretKeeper keeper) {
        return of(project, profiles, only, zone, true, PublicPorts.NONE, keeper);
    }

    /**
     * Translates a project. {@code embedded} is false for a zone on an existing cluster, whose kubelets and DNS support
     * less.
     */
    public static Stack of(
            ComposeProject project,
            List<String> profiles,
            @Nullable String only,
            ZoneSettings zone,
            boolean embedded,
            PublicPorts publicPorts,
            SecretKeeper keeper) {
        // A blocking finding from reading skips the translation, which would report spurious errors.
        List<Workload> workloads = project.findings().stopped()
                ? List.of()
                : new Translation(project, new Selection(project, profiles, only), embedded, publicPorts, keeper)
                        .workloads(zone);
        String name = Hostnames.shortened(Names.label(project.name()), Hostnames.MAX_LABEL_LENGTH);
        if (name.isEmpty()) {
            project.findings()
                    .stop(
                            project.get("name"),
                            "the project's name has no letter from a to z",
                            "give it one: 'name: shop'");
        }
        return new Stack(
                name,
                workloads,
                project.get("services").fields().keySet().stream()
                        .map(Names::label)
                        .collect(Collectors.toSet()),
                project.findings().list());
    }

    private List<Workload> workloads(ZoneSettings zone) {
        Unsupported.check(project.get(), "", findings);
        Map<String, ApplicationSpec> specs = new LinkedHashMap<>();
        List<Workload> workloads = new ArrayList<>();
        for (String name : selection.inOrder()) {
            Workload workload = workload(name, project.get("services", name));
            validate(workload, zone);
            specs.put(name, workload.spec());
            workloads.add(workload);
        }
        names.checkUse(specs);
        shared.check();
        return workloads;
    }

    private Workload workload(String name, Value service) {
        findings.count(service);
        Unsupported.check(service, "services.*", findings);
        networks.check(name);
        Optional<Build> build = Build.of(project, service);
        if (build.isEmpty() && service.get("image").text().isEmpty()) {
            findings.stop(service, "it has neither 'image' nor 'build'", "give it one");
        }
        String image = build.isPresent() || service.get("image").text().isEmpty()
                ? Workload.UNBUILT
                : service.get("image").text();
        Workload.Life life = life(name, service);
        Map<String, Value> needs = selection.needs(name);
        List<String> renewedWith = labels(needs.keySet().stream()
                .filter(need -> needs.getOrDefault(need, service).get("restart").isTrue()));
        noteStaleAddresses(service, needs);
        Value fixed = service.get("x-statemesh", "fixed_address");
        ServiceMounts mounts = new ServiceMounts(
                project,
                service,
                secrecy,
                shared,
                content ->
                        new EnvVariable.SecretKey(keeper.keep(Names.label(name), Map.of("value", content)), "value"));
        ApplicationSpec spec = spec(name, service, image, mounts, life == Workload.Life.ONCE);
        shared.addDataFolders(name, mounts.dataFolders());
        if (!mounts.layer().isEmpty()) {
            build = Optional.of(new Build(
                    project.files().root(), BuildOptions.USUAL, new Build.Layer(image, Map.copyOf(mounts.layer()))));
        }
        if (fixed.isTrue() && spec.containers().getFirst().ports().isEmpty()) {
            findings.stop(fixed, "an address needs ports", "list them under 'expose'");
        }
        if (life == Workload.Life.ONCE && spec.replicas() != 1) {
            findings.stop(
                    service, "a service that runs once has exactly one container", "remove 'replicas' or 'scale'");
        }
        return new Workload(
                Names.label(name),
                service.place(),
                life == Workload.Life.ONCE ? spec.toBuilder().replicas(0).build() : spec,
                build.orElse(null),
                life,
                labels(needs.keySet().stream()),
                new Workload.Reach(names.of(name), fixed.isTrue(), renewedWith));
    }

    private ApplicationSpec spec(String name, Value service, String image, ServiceMounts mounts, boolean once) {
        String label = Names.label(name);
        Publishing publishing = new Publishing(service, port -> publicPorts.contain(label, port), findings);
        ApplicationSpecBuilder spec = ApplicationSpec.of(new ServiceContainer(project, service, secrecy, embedded)
                .spec(label, image, keeper)
                .withPorts(publishing.ports()));
        mounts.addTo(spec);
        spec.entrypoints(once ? List.of() : publishing.entrypoints())
                .replicas(amounts.count(service.get("deploy", "replicas").or(service.get("scale")))
                        .orElse(1))
                .imagePullSecrets(service.get("x-statemesh", "pull_secret").texts());
        amounts.seconds(service.get("stop_grace_period"), ApplicationSpec.MAX_GRACE_SECONDS)
                .ifPresent(spec::terminationGracePeriodSeconds);
        if (service.get("deploy", "update_config", "order").text().equals("stop-first")) {
            spec.updateStrategy(UpdateStrategy.SIMULTANEOUS);
        }
        if (HealthCheck.isIn(service)) {
            spec.progressDeadlineSeconds(Math.max(
                    ApplicationSpec.DEFAULT_PROGRESS_DEADLINE_SECONDS,
                    new HealthCheck(service.get("healthcheck"), amounts).unhealthyAfterSeconds()));
        }
        Map<String, String> annotations = new TreeMap<>();
        service.get("annotations").fields().forEach((key, value) -> {
            if (secrecy.covers(value)) {
                findings.stop(
                        value, "it holds a secret value, and annotations are not secret", "pass it as a variable");
            }
            annotations.put(key, value.text());
        });
        List<String> peers = labels(networks.peers(name).stream());
        return spec.annotations(annotations)
                .access(networks.isIsolated(name) ? new Access(peers) : null)
                .egress(networks.isInternal(name) ? new Egress(peers, List.of()) : null)
                .build();
    }

    private Workload.Life life(String name, Value service) {
        Value restart = service.get("deploy", "restart_policy", "condition").or(service.get("restart"));
        if (!restart.text().matches("|no|none|false|always|any|unless-stopped|on-failure(:\\d+)?")) {
            findings.refuse(restart, "no, always, on-failure or unless-stopped");
        }
        if (selection.runsOnce(name)) {
            if (restart.text().startsWith("on-failure")) {
                findings.note(
                        restart,
                        "if it fails, it runs again only with the next deploy",
                        "let it wait for service_healthy");
            }
            return Workload.Life.ONCE;
        }
        boolean never = restart.text().matches("no|none|false");
        boolean serves = service.get("x-statemesh", "once").isFalse()
                || Stream.of("ports", "expose", "healthcheck")
                        .anyMatch(key -> service.get(key).isGiven());
        if (never && !serves) {
            findings.stop(
                    restart,
                    "a service is restarted whenever it exits, unless it is known to run once",
                    "say which it is: x-statemesh: {once: true} or {once: false}");
        } else if (never || restart.text().startsWith("on-failure")) {
            findings.note(
                    restart,
                    "the service is restarted whenever it exits",
                    serves ? "" : "to run it once: x-statemesh: {once: true}");
        }
        return never || restart.text().isEmpty() ? Workload.Life.LASTING : Workload.Life.RESTARTING;
    }

    private void noteStaleAddresses(Value service, Map<String, Value> needs) {
        needs.forEach((name, need) -> {
            if (RESOLVES_ONCE.matcher(service.get("image").text()).matches()
                    && !selection.runsOnce(name)
                    && !project.get("services", name, "x-statemesh", "fixed_address")
                            .isTrue()) {
                findings.note(
                        need,
                        "this proxy resolves '" + name
                                + "' only once, and keeps the old address when its replica is replaced",
                        "give '" + name + "' its ports under 'expose', and x-statemesh: {fixed_address: true}");
            }
        });
    }

    /** Runs the general Application validation here, so that its errors also have a file and line. */
    private void validate(Workload workload, ZoneSettings zone) {
        List<Violation> violations = new ArrayList<>(SCHEMA.check(Json.tree(workload.spec())));
        violations.addAll(ApplicationValidation.check(workload.name(), workload.spec(), zone, HostOwners.UNKNOWN));
        violations.forEach(violation -> findings.stop(
                workload.place(),
                "as an application, its " + violation.field() + " would be '" + violation.value() + "'",
                "the accepted value is " + violation.accepted()));
    }

    private static List<String> labels(Stream<String> names) {
        return names.map(Names::label).toList();
    }
}
