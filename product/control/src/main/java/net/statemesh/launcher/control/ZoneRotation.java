// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.APIService;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.SecretList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.Closeable;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.identity.Identity;
import net.statemesh.join.grant.MachineEntry;
import net.statemesh.join.grant.MachineTrust;
import net.statemesh.join.grant.Turn;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.zone.install.PublicAuthority;

/** Leads all machines through the {@linkplain RotationPhase phases} of a rotation. Any control machine can repeat any operation. */
public final class ZoneRotation {
    private static final Duration IMPORT_TIMEOUT = Duration.ofSeconds(45);
    private static final long SECRETS_PER_PAGE = 50;
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final String IMPORT = "statemesh zone rotate export | ssh %s sudo statemesh zone rotate import";

    private final ControlPlane plane;
    private final ControlMachine machine;
    private final KubernetesClient client;
    private final RotationStore store;
    private final RotationSteps steps;

    /** The zone's phase, and the machines that take part in it. */
    public record Status(String phase, List<Participant> machines) {}

    /** A machine, and whether it has confirmed the zone's phase. */
    public record Participant(String name, String kind, boolean confirmed) {}

    public ZoneRotation(ControlPlane plane, ControlMachine machine, KubernetesClient administrator) {
        machine.requireFinishedOr(ControlRecord.Phase.ESTABLISHED);
        this.plane = plane;
        this.machine = machine;
        client = administrator;
        store = new RotationStore(administrator);
        steps = new RotationSteps(plane.progress());
    }

    /** Returns the keys of the current rotation, and generates them if there is none. */
    public KeyRotation stage() throws IOException {
        Map<String, String> data = steps.get(store::read);
        if (!data.isEmpty()) {
            return ownKeys(data);
        }
        try (Closeable _ = ControlLock.take(machine.folder())) {
            Optional<KeyRotation> present = KeyRotation.unfinishedIn(machine.folder());
            KeyRotation keys = present.isPresent()
                    ? present.get()
                    : KeyRotation.generate(machine.folder(), plane.clock())
                            .save(machine.folder(), RotationPhase.STAGED, true);
            store.create(keys);
            return keys;
        }
    }

    /** Afterwards, the zone issues new credentials and still accepts the old ones. */
    public void start(Set<String> without) throws IOException {
        NodeRotation nodes = nodes(without);
        KeyRotation keys = stage();
        if (RotationPhase.ISSUING.isBefore(phase())) {
            throw KeyRotation.refused("the zone is already retiring its old keys.", "statemesh zone rotate finish");
        }
        try (Parts _ = takeTurn()) {
            issue(keys, nodes);
        }
    }

    /** Runs {@code onceRetired} when no machine accepts the old keys, before scheduled backups can resume. */
    public void finish(Set<String> without, ControlProgress.Attempt onceRetired) throws IOException {
        NodeRotation nodes = nodes(without);
        if (KeyRotation.in(machine.folder())
                        .filter(own -> !own.phase().isBefore(RotationPhase.ISSUING))
                        .isEmpty()
                || (KeyRotation.unfinishedIn(machine.folder()).isEmpty()
                        && steps.get(store::read).isEmpty())) {
            throw KeyRotation.refused(
                    "the zone has no rotation that is ready to finish.", "statemesh zone rotate start");
        }
        KeyRotation keys = stage();
        try (Parts _ = takeTurn()) {
            if (keys.phase() != RotationPhase.FINISHED) {
                retire(keys, nodes);
                steps.call(onceRetired);
            }
            advance(keys, RotationPhase.FINISHED);
            steps.call(store::delete);
        }
    }

    private void retire(KeyRotation keys, NodeRotation nodes) throws IOException {
        if (phase().isBefore(RotationPhase.RETIRING)) {
            issue(keys, nodes);
        }
        encryptSecrets();
        advance(keys, RotationPhase.RETIRING);
        nodes.distribute(keys.trusted(RotationPhase.RETIRING), false);
        steps.call(this::updateApiServices);
        steps.call(this::storePublicAuthority);
        // API servers only add to the client CAs in this ConfigMap, and they recreate it.
        steps.call(() -> client.configMaps()
                .inNamespace("kube-system")
                .withName("extension-apiserver-authentication")
                .delete());
    }

    /** The new key enters the API only when the old credentials can no longer read it. */
    private void storePublicAuthority() {
        ZoneFolder folder = machine.folder();
        new PublicAuthority(client)
                .replace(
                        machine.settings(),
                        Identity.load(folder.certificate(ZonePki.PUBLIC_CA), folder.key(ZonePki.PUBLIC_CA)));
    }

    public Status status() throws IOException {
        Map<String, String> data = store.read();
        if (data.isEmpty()) {
            return new Status(
                    KeyRotation.unfinishedIn(machine.folder())
                            .map(own -> own.phase().title)
                            .orElse("None"),
                    List.of());
        }
        KeyRotation keys = ownKeys(data);
        RotationPhase phase = RotationStore.phase(data);
        List<Participant> all = new ArrayList<>();
        ControlMembers.read(client)
                .forEach(member ->
                        all.add(new Participant(member.name(), "control", hasConfirmed(keys, data, member, phase))));
        if (keys.phase() != RotationPhase.FINISHED
                && (phase == RotationPhase.ISSUING || phase == RotationPhase.RETIRING)) {
            MachineTrust trust = new MachineTrust(client, keys.trusted(phase));
            MachineTrust.members(client)
                    .forEach(entry -> all.add(new Participant(
                            entry.name(),
                            entry.edgeAddress().isPresent() ? "edge" : "node",
                            trust.isConfirmed(entry))));
        }
        return new Status(phase.title, all);
    }

    private void issue(KeyRotation keys, NodeRotation nodes) throws IOException {
        for (ControlMember member : steps.get(() -> ControlMembers.read(client))) {
            steps.atMost(IMPORT_TIMEOUT)
                    .await(
                            member.name(),
                            () -> hasConfirmed(keys, store.read(), member, RotationPhase.STAGED)
                                    ? Optional.empty()
                                    : Optional.of(
                                            "it does not have the new keys, or its zone-maintenance is not running"),
                            IMPORT.formatted(member.address()),
                            removal(member));
        }
        advance(keys, RotationPhase.TRUSTING);
        steps.call(this::updateApiServices);
        advance(keys, RotationPhase.ISSUING);
        nodes.distribute(keys.trusted(RotationPhase.ISSUING), true);
    }

    /** One machine at a time restarts its services. */
    private void advance(KeyRotation keys, RotationPhase phase) throws IOException {
        if (phase().isBefore(phase)) {
            steps.call(() -> store.put(RotationStore.PHASE, phase.title));
        }
        for (ControlMember member : steps.get(() -> ControlMembers.read(client))) {
            String order = RotationStore.ORDER + member.name();
            steps.await(
                    member.name(),
                    () -> {
                        Map<String, String> data = store.read();
                        if (hasConfirmed(keys, data, member, phase)) {
                            return Optional.empty();
                        }
                        if (!keys.proof(order, phase).equals(data.get(order))) {
                            store.put(order, keys.proof(order, phase));
                        }
                        return Optional.of("it has not confirmed the phase " + phase.title);
                    },
                    "on that machine: statemesh host logs zone-maintenance",
                    removal(member));
            plane.progress().done(member.name(), "confirmed the phase " + phase.title);
        }
    }

    /** The API server rewrites an unchanged Secret if it is not encrypted with the first key. */
    private void encryptSecrets() throws IOException {
        plane.progress().doing("secrets", "encrypting them with the new key");
        // The list completes first, because its continuation would expire in a large zone.
        for (Secret secret : steps.get(this::secretNames)) {
            steps.call(() -> {
                try {
                    client.resource(secret).patch(MERGE, "{}");
                } catch (KubernetesClientException e) {
                    if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                        throw e;
                    }
                }
            });
        }
    }

    private List<Secret> secretNames() {
        List<Secret> names = new ArrayList<>();
        ListOptionsBuilder options = new ListOptionsBuilder().withLimit(SECRETS_PER_PAGE);
        do {
            SecretList page = client.secrets().inAnyNamespace().list(options.build());
            page.getItems().stream()
                    .map(Secret::getMetadata)
                    .forEach(each -> names.add(new SecretBuilder()
                            .withMetadata(ObjectMetadata.named(each.getNamespace(), each.getName()))
                            .build()));
            options.withContinue(page.getMetadata().getContinue());
        } while (!Objects.toString(options.getContinue(), "").isEmpty());
        return names;
    }

    private void updateApiServices() {
        for (ControlComponent component : plane.components(machine)) {
            for (HasMetadata manifest : component.manifests()) {
                if (manifest instanceof APIService service) {
                    client.resource(service)
                            .patch(
                                    MERGE,
                                    Json.tree(Map.of(
                                                    "spec",
                                                    Map.of(
                                                            "caBundle",
                                                            service.getSpec().getCaBundle())))
                                            .toString());
                }
            }
        }
    }

    /** No machine upgrades until the result is closed. */
    private Parts takeTurn() throws IOException {
        Turn turn = Turn.ofControlMachines(client, plane.clock());
        String holder = machine.name() + " (key rotation)";
        steps.await(
                "its turn",
                () -> Turn.ofNodes(client, plane.clock())
                        .holder()
                        .or(() -> turn.take(holder, Turn.TERM))
                        .map(other -> other + " is restarting its services"));
        return turn.keep(holder);
    }

    private NodeRotation nodes(Set<String> without) throws IOException {
        List<String> known = steps.get(() -> MachineTrust.members(client)).stream()
                .map(MachineEntry::name)
                .toList();
        for (String name : without) {
            if (!known.contains(name)) {
                throw KeyRotation.refused(
                        "--without is '" + name + "', but must name an enrolled node or edge machine.",
                        "statemesh node list",
                        "a control machine must be removed instead: statemesh zone control remove NAME");
            }
        }
        return new NodeRotation(client, steps, without);
    }

    private KeyRotation ownKeys(Map<String, String> data) throws IOException {
        return KeyRotation.in(machine.folder())
                .filter(own -> own.id().equals(data.get(RotationStore.ID)))
                .orElseThrow(() -> KeyRotation.refused(
                        "another control machine has begun a rotation, and this one does not have its keys.",
                        "on that machine: " + IMPORT.formatted(machine.address()),
                        "if no machine has them: kubectl -n " + SystemNames.NAMESPACE + " delete configmap "
                                + RotationStore.NAME));
    }

    private RotationPhase phase() throws IOException {
        return RotationStore.phase(steps.get(store::read));
    }

    private static boolean hasConfirmed(
            KeyRotation keys, Map<String, String> data, ControlMember member, RotationPhase phase) {
        return keys.proven(data, RotationStore.CONFIRMATION + member.name())
                .filter(reached -> !reached.isBefore(phase))
                .isPresent();
    }

    private static String removal(ControlMember member) {
        return "if it is lost: statemesh zone control remove " + member.name();
    }
}
