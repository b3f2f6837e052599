// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The cases of {@code netpol/cases.json} among the published vectors: nine pods, two hosts outside, and who reaches whom under which
 * policies. Blocks of addresses never match pods. The property {@code statemesh.policies} names another file of that form.
 */
public abstract class PolicyCases {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final char REACHES = '.';
    private static final char NOT_JUDGED = '-';

    private final Map<String, Map<String, String>> namespaces = new TreeMap<>();
    private final Map<String, PodGroup> pods = new TreeMap<>();
    private final Map<String, String> hosts = new TreeMap<>();
    private final Map<String, NetworkPolicy> policies = new TreeMap<>();

    /** Makes walls of what {@link #compiler}, {@link #pods} and {@link #hosts} say now. */
    protected abstract void build();

    protected abstract boolean reaches(String from, String to, String protocol, int port);

    /** Runs the assertions of one step. A real zone overrides it, because policies take a moment to reach its nodes. */
    protected void verify(Runnable assertions) {
        assertions.run();
    }

    /** Whether connections from this pod or host are tried. */
    protected boolean isSource(String name) {
        return true;
    }

    /** The labels of each namespace. */
    protected final Map<String, Map<String, String>> namespaces() {
        return namespaces;
    }

    protected final PolicyCompiler compiler() {
        return new PolicyCompiler(namespaces, policies.values(), pods.values());
    }

    /** By {@code namespace/name}; each is a group of one. */
    protected final Map<String, PodGroup> pods() {
        return pods;
    }

    /** Addresses outside of the zone, by name. */
    protected final Map<String, String> hosts() {
        return hosts;
    }

    /** By {@code namespace/name}. */
    protected final Map<String, NetworkPolicy> policies() {
        return policies;
    }

    protected final String address(String who) {
        PodGroup pod = pods.get(who);
        return pod == null ? hosts.get(who) : pod.addresses().iterator().next();
    }

    @TestFactory
    @Execution(ExecutionMode.SAME_THREAD)
    Stream<DynamicTest> cases() throws IOException {
        Path file = Path.of(System.getProperty(
                "statemesh.policies", System.getProperty("statemesh.vectors") + "/netpol/cases.json"));
        if (!Files.exists(file)) {
            System.out.println("datapath: no " + file + ", so none of its cases in this run");
            return Stream.empty();
        }
        JsonNode all = JSON.readTree(file.toFile());
        return all.path("cases")
                .valueStream()
                .map(each -> DynamicTest.dynamicTest(each.path("id").asText(), () -> play(all, each)));
    }

    private void play(JsonNode all, JsonNode test) {
        begin(all);

        for (JsonNode step : test.path("steps")) {
            step.path("do").forEach(this::carryOut);
            build();
            JsonNode expected = step.has("expectIfBlocksNeverMatchPods")
                    ? step.path("expectIfBlocksNeverMatchPods")
                    : step.path("expect");
            verify(() -> {
                List<String> wrong = new ArrayList<>();
                expected.forEach(each -> judge(all.path("order"), each, wrong));
                assertThat(wrong).isEmpty();
            });
        }
    }

    private void judge(JsonNode order, JsonNode expected, List<String> wrong) {
        for (int row = 0; row < order.size(); row++) {
            for (int column = 0; column < order.size(); column++) {
                char cell = expected.path("rows").get(row).asText().charAt(column);
                for (JsonNode on : expected.path("on")) {
                    String[] port = on.asText().split("/", -1);
                    String from = order.get(row).asText();
                    String to = order.get(column).asText();
                    if (cell != NOT_JUDGED
                            && isSource(from)
                            && reaches(from, to, port[0], Integer.parseInt(port[1])) != (cell == REACHES)) {
                        wrong.add(from + " to " + to + " " + on.asText() + ": expected " + cell);
                    }
                }
            }
        }
    }

    protected final void forget() {
        namespaces.clear();
        pods.clear();
        hosts.clear();
        policies.clear();
    }

    private void begin(JsonNode all) {
        forget();
        all.path("namespaces").properties().forEach(each -> namespaces.put(each.getKey(), labels(each.getValue())));
        all.path("pods").properties().forEach(each -> {
            TreeMap<String, Integer> ports = new TreeMap<>();
            each.getValue().path("ports").properties().forEach(port -> {
                String[] number = port.getKey().split("/", -1);
                ports.put(number[0] + "/" + port.getValue().asText(), Integer.valueOf(number[1]));
            });
            pods.put(
                    each.getKey(),
                    new PodGroup(
                            each.getKey().split("/", -1)[0],
                            labels(each.getValue().path("labels")),
                            ports,
                            Set.of(each.getValue().path("ip").asText())));
        });
        all.path("outside")
                .properties()
                .forEach(each ->
                        hosts.put(each.getKey(), each.getValue().path("ip").asText()));
    }

    private void carryOut(JsonNode step) {
        if (step.has("apply")) {
            JsonNode policy = step.path("apply");
            NetworkPolicy read = JSON.convertValue(
                    Map.of(
                            "metadata",
                            Map.of(
                                    "namespace",
                                    policy.path("namespace").asText(),
                                    "name",
                                    policy.path("name").asText()),
                            "spec",
                            policy.path("spec")),
                    NetworkPolicy.class);
            policies.put(
                    policy.path("namespace").asText() + "/"
                            + policy.path("name").asText(),
                    read);
        } else if (step.has("delete")) {
            policies.remove(step.path("delete").asText());
        } else if (step.has("labelNamespace")) {
            change(namespaces.get(step.path("labelNamespace").asText()), step.path("labels"));
        } else {
            pods.computeIfPresent(step.path("labelPod").asText(), (name, pod) -> {
                TreeMap<String, String> labels = new TreeMap<>(pod.labels());
                change(labels, step.path("labels"));
                return new PodGroup(pod.namespace(), labels, pod.ports(), pod.addresses());
            });
        }
    }

    private static void change(Map<String, String> labels, JsonNode changes) {
        changes.properties().forEach(each -> {
            if (each.getValue().isNull()) {
                labels.remove(each.getKey());
            } else {
                labels.put(each.getKey(), each.getValue().asText());
            }
        });
    }

    private static SortedMap<String, String> labels(JsonNode labels) {
        TreeMap<String, String> read = new TreeMap<>();
        labels.properties()
                .forEach(each -> read.put(each.getKey(), each.getValue().asText()));
        return read;
    }
}
