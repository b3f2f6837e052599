// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.Seat;
import net.statemesh.zone.plan.Conditions;

/**
 * A zone of one namespace in virtual time. Its master plans from watches that lag behind everybody else's writes, kind by kind, and dies between any two of
 * its own; its nodes start pods, and end them, when they get round to it. A pod whose image begins with {@code bad} never starts.
 */
final class World {
    static final String NAMESPACE = "team";
    static final List<String> NODES = List.of("n1", "n2", "n3");

    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final int MAX_ROUNDS = 400;

    Instant now = Instant.parse("2030-01-01T00:00:00Z");
    final PlayedApi api = new PlayedApi(() -> now);
    final Random random;
    final Map<String, NodeLife> lives = new TreeMap<>();
    final Set<String> fenced = new HashSet<>();
    final Set<String> drained = new HashSet<>();
    final List<Note> notes = new ArrayList<>();
    /** Every object that a master has made. */
    final List<HasMetadata> made = new ArrayList<>();
    /** Asked after each write of a master. */
    Runnable invariant = () -> {};
    /** What a node does with a pod that runs. */
    Consumer<Pod> running = _ -> {};

    /** What the API server has said against the last creation. */
    String refusal = "";

    private final PlayedApi watched = new PlayedApi(() -> now);
    private final Map<Class<?>, Integer> shown = new LinkedHashMap<>();
    private final Map<Class<?>, Integer> written = new HashMap<>();

    World(long seed) {
        random = new Random(seed);
        NODES.forEach(this::addNode);
    }

    void addNode(String name) {
        api.create(new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
    }

    /** As the API server stores it, with its defaults. */
    static <T extends HasMetadata> T parse(Class<T> kind, String name, String spec) {
        return YAML.unmarshal(
                "metadata: {namespace: " + NAMESPACE + ", name: " + name + "}\nspec: {" + spec.replace('\n', ' ') + "}",
                kind);
    }

    /** Selector and template. */
    static String podsOf(String image) {
        return "selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: main, image: '"
                + image + "'}]}}";
    }

    <T extends HasMetadata> void add(Class<T> kind, String name, String spec) {
        api.create(parse(kind, name, spec));
    }

    <T extends HasMetadata> T get(Class<T> kind, String name) {
        return api.find(kind, NAMESPACE, name).orElseThrow();
    }

    <T extends HasMetadata> List<T> all(Class<T> kind) {
        return api.all(kind, NAMESPACE);
    }

    <T extends HasMetadata> List<T> made(Class<T> kind) {
        return made.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    List<Pod> livePods() {
        return all(Pod.class).stream()
                .filter(pod -> !Metadata.isDeleting(pod) && !Pods.isFinished(pod))
                .toList();
    }

    List<String> reasons() {
        return notes.stream().map(Note::reason).toList();
    }

    static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    static void setImage(PodTemplateSpec template, String image) {
        template.getSpec().getContainers().getFirst().setImage(image);
    }

    void finish(String pod, int exitCode) {
        api.edit(
                Pod.class,
                pod,
                ended -> ended.setStatus(new PodStatusBuilder()
                        .withPhase(exitCode == 0 ? Pods.SUCCEEDED : Pods.FAILED)
                        .addNewContainerStatus()
                        .withName("main")
                        .withNewState()
                        .withNewTerminated()
                        .withExitCode(exitCode)
                        .withFinishedAt(Conditions.timestamp(now))
                        .endTerminated()
                        .endState()
                        .endContainerStatus()
                        .build()));
    }

    Scene scene(Stock stock) {
        return new Scene(
                stock,
                this::life,
                fenced::contains,
                node -> Optional.of("somebody").filter(_ -> drained.contains(node)),
                _ -> Seat.WITHOUT_ELECTIONS,
                refusal,
                now);
    }

    /** So many steps of anybody, in any order. */
    void stir(int steps) {
        for (int i = 0; i < steps; i++) {
            List<Pod> pods = all(Pod.class);
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    if (!pods.isEmpty()) {
                        attend(pick(pods));
                    }
                }
                case 3 -> {
                    now = now.plusSeconds(1);
                    api.collect();
                }
                default -> {
                    follow(true);
                    Workload kind = pick(
                            Stream.of(Workload.values())
                                    .filter(each ->
                                            !watched.all(each.type(), NAMESPACE).isEmpty())
                                    .toList(),
                            Workload.POD);
                    List<? extends HasMetadata> all = watched.all(kind.type(), NAMESPACE);
                    if (!all.isEmpty()) {
                        reconcile(kind, pick(all), random.nextInt(4) == 0 ? random.nextInt(3) : Integer.MAX_VALUE);
                    }
                }
            }
        }
    }

    /** Everybody does all that there is to do now, without faults. */
    void settle() {
        for (int round = 0; round < MAX_ROUNDS; round++) {
            int before = api.history().size();
            for (Workload kind : Workload.values()) {
                for (HasMetadata object : all(kind.type())) {
                    follow(false);
                    watched.find(kind.type(), NAMESPACE, Metadata.name(object))
                            .ifPresent(current -> reconcile(kind, current, Integer.MAX_VALUE));
                }
            }
            all(Pod.class).forEach(this::attend);
            api.collect();
            if (api.history().size() == before) {
                return;
            }
        }
        throw new AssertionError("it does not come to rest");
    }

    void pass(Duration time) {
        now = now.plus(time);
        settle();
    }

    <T> T pick(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }

    private <T> T pick(List<T> some, T otherwise) {
        return some.isEmpty() ? otherwise : pick(some);
    }

    private NodeLife life(String node) {
        return lives.getOrDefault(node, NodeLife.READY);
    }

    /** @param lagging whether each watch may stop anywhere after the last write of a master */
    private void follow(boolean lagging) {
        List<PlayedApi.Change> history = api.history();
        for (int i = shown.values().stream().min(Integer::compare).orElse(0); i < history.size(); i++) {
            shown.putIfAbsent(history.get(i).kind(), i);
        }
        shown.replaceAll((kind, from) -> {
            int least = Math.max(from, written.getOrDefault(kind, 0));
            int to = lagging ? random.nextInt(least, history.size() + 1) : history.size();
            history.subList(from, to).stream()
                    .filter(change -> change.kind() == kind)
                    .forEach(watched::take);
            return to;
        });
    }

    private void reconcile(Workload kind, HasMetadata object, int writesUntilDeath) {
        try {
            kind.plan(object, scene(watched)).writes().stream()
                    .limit(writesUntilDeath)
                    .forEach(this::perform);
        } catch (PlayedApi.Conflict _) {
            // ends the plan
        }
    }

    private void perform(Write write) {
        int before = api.history().size();
        api.perform(write);
        if (write instanceof Write.Tell(Note note)) {
            notes.add(note);
        } else if (write instanceof Write.Create(HasMetadata object)) {
            made.add(object);
        }
        if (api.history().size() > before) {
            written.put(api.history().getLast().kind(), api.history().size());
            invariant.run();
        }
    }

    private void attend(Pod pod) {
        String node = pod.getSpec().getNodeName();
        if (Pods.waitsForFinalizersOnly(pod) || (node != null && !life(node).reports())) {
            return;
        }
        if (node == null) {
            List<String> open = NODES.stream()
                    .filter(each -> life(each) == NodeLife.READY && !drained.contains(each))
                    .toList();
            api.edit(
                    Pod.class,
                    Metadata.name(pod),
                    bound -> bound.getSpec().setNodeName(NewPods.pinnedTo(pod).orElseGet(() -> pick(open))));
        } else if (Metadata.isDeleting(pod)) {
            api.delete(pod, true);
        } else if (Pods.phase(pod).equals("Running")) {
            running.accept(pod);
        } else if (Pods.phase(pod).equals(Pods.PENDING) && !image(pod).startsWith("bad")) {
            api.edit(
                    Pod.class,
                    Metadata.name(pod),
                    started -> started.setStatus(new PodStatusBuilder()
                            .withPhase("Running")
                            .addNewCondition()
                            .withType("Ready")
                            .withStatus("True")
                            .withLastTransitionTime(Conditions.timestamp(now))
                            .endCondition()
                            .build()));
        }
    }
}
