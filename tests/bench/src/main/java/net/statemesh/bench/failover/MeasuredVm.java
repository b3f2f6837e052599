// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A tiny guest in a local zone. Its times come from the runner's log, so polling does not affect them. */
record MeasuredVm(Product product, String name) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    static MeasuredVm create(Product product, String name) throws IOException {
        Path userData = Files.writeString(product.home().resolve("user-data"), GuestServer.USER_DATA);
        product.text("vms", "create", name, "--image=tiny", "--port=80", "--user-data=" + userData);
        return new MeasuredVm(product, name);
    }

    String pod() throws IOException {
        return get("virtualmachine/" + name, "{.status.pod}");
    }

    String node() throws IOException {
        return get("virtualmachine/" + name, "{.status.node}");
    }

    boolean isEmulated() throws IOException {
        return Boolean.parseBoolean(get("virtualmachine/" + name, "{.status.emulated}"));
    }

    GuestServer server() throws IOException {
        return new GuestServer(product, "http://" + get("pod/" + pod(), "{.status.podIP}"));
    }

    /** Returns the seconds that the first boot took. */
    double awaitBoot() throws IOException {
        return server().bootSeconds();
    }

    /** Returns the node that it has drained. */
    String migrate() throws IOException, InterruptedException {
        String node = node();
        String pod = pod();
        product.text("node", "drain", node, "--no-wait");
        awaitOtherPod(pod);
        await(
                "pods",
                "{.items[*].metadata.name}",
                pods -> !List.of(pods.split(" ")).contains(pod));
        return node;
    }

    void awaitOtherPod(String pod) throws IOException, InterruptedException {
        await(
                "virtualmachine/" + name,
                "{.status.phase} {.status.pod}",
                state -> state.startsWith("Running ") && !state.endsWith(pod));
    }

    void awaitHealthyVolume() throws IOException, InterruptedException {
        await("volumes", "{.items[?(@.status.claim=='" + name + "-root')].status.phase}", "Healthy"::equals);
    }

    double pauseMillis() throws IOException {
        return Double.parseDouble(logged("paused for (\\d+) ms"));
    }

    double millisToFirstInstruction(Instant start) throws IOException {
        return Duration.between(start, Instant.parse(logged("(\\S+) the guest is running")))
                        .toNanos()
                / 1e6;
    }

    ProcessHandle qemu() {
        String uuid =
                UUID.nameUUIDFromBytes(("default." + name).getBytes(UTF_8)).toString();
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(uuid))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the resident memory of the runner, the runtime's shim and the pod's sandbox. */
    double mebibytesBesideQemu() throws IOException {
        ProcessHandle shim = qemu().parent().flatMap(ProcessHandle::parent).orElseThrow();
        String pids = Stream.concat(Stream.of(shim), shim.children())
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(","));
        return product.run(new ProcessBuilder("ps", "-o", "rss=", "-p", pids))
                        .lines()
                        .mapToDouble(Double::parseDouble)
                        .sum()
                / 1024;
    }

    private String logged(String pattern) throws IOException {
        String log = kubectl("logs", "--timestamps", pod());
        MatchResult match = Pattern.compile(pattern)
                .matcher(log)
                .results()
                .findFirst()
                .orElseThrow(() -> new IOException("the runner's log lacks '" + pattern + "': " + log));
        return match.group(1);
    }

    private void await(String object, String template, Predicate<String> condition)
            throws IOException, InterruptedException {
        Instant deadline = Instant.now().plus(LIMIT);
        for (String state = get(object, template); !condition.test(state); state = get(object, template)) {
            if (Instant.now().isAfter(deadline)) {
                throw new IOException(object + " is still '" + state + "'");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private String get(String object, String template) throws IOException {
        return kubectl("get", object, "-o=jsonpath=" + template);
    }

    private String kubectl(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("kubectl", "--kubeconfig=" + product.folder().resolve("kubeconfig")));
        command.addAll(List.of(arguments));
        return product.run(new ProcessBuilder(command));
    }
}
