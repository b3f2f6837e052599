// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.Programs;

/** The services of a test machine, in a network namespace on a bridge. Each has a PID namespace, so that none of its processes escapes. */
final class NamespaceServices implements Services, AutoCloseable {
    private final Path logs;
    private final String link;
    private final Process holder;
    private final Map<String, Service> installed = new LinkedHashMap<>();
    private final Map<String, Process> running = new HashMap<>();

    NamespaceServices(Path logs, String bridge, int number, String... addresses) throws IOException {
        this.logs = Files.createDirectories(logs);
        link = bridge + number;
        holder = new ProcessBuilder("unshare", "--net", "sh", "-c", "echo; exec cat").start();
        Objects.requireNonNull(holder.inputReader().readLine());
        onHost("ip link add " + link + " up master " + bridge + " type veth peer name eth0 netns " + holder.pid());
        run("ip link set lo up; ip link set eth0 up");
        Stream.of(addresses).forEach(address -> run("ip address add " + address + "/24 dev eth0"));
    }

    /** Stands in for the launcher, which is in a higher module. */
    public static void main(String[] words) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        Programs.run(List.of(words));
    }

    static void onHost(String script) {
        Command.run(List.of("sh", "-ec", script));
    }

    String run(String script) {
        return Command.run(List.of("nsenter", "--net", "--target=" + holder.pid(), "sh", "-ec", script))
                .strip();
    }

    @Override
    public void start(List<Service> services) throws IOException {
        for (Service service : services) {
            if (!service.equals(installed.put(service.name(), service))) {
                stop(service.name());
            }
            if (!state(service.name()).running()) {
                running.put(service.name(), launch(service));
            }
        }
    }

    void restartExited() throws IOException {
        start(running.keySet().stream().map(installed::get).toList());
    }

    private Process launch(Service service) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "nsenter",
                "--net",
                "--target=" + holder.pid(),
                "unshare",
                "--pid",
                "--kill-child",
                "--mount-proc",
                "catatonit",
                "--"));
        if (Host.roleWords(service).isEmpty()) {
            command.addAll(service.command());
        } else {
            command.addAll(List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+UseSerialGC",
                    "-XX:-UsePerfData",
                    getClass().getName()));
            command.addAll(Host.roleWords(service));
        }
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        logs.resolve(service.name()).toFile()));
        builder.environment().putAll(service.environment());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder.start();
    }

    /** Signals a service's first process, but none of those that it has started. */
    void signal(String name, String signal) {
        ProcessHandle first = running.get(name)
                .children()
                .flatMap(ProcessHandle::children)
                .min(Comparator.comparing(
                        process -> process.info().startInstant().orElseThrow()))
                .orElseThrow();
        onHost("kill -" + signal + " " + first.pid());
    }

    /** The link goes first, so that peers see no connection being closed. */
    void powerOff() {
        onHost("ip link set " + link + " nomaster");
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
        running.clear();
    }

    void powerOn(String bridge) throws IOException {
        onHost("ip link set " + link + " master " + bridge);
        start(installed());
    }

    @Override
    public void stop(String name) {
        Process process = running.remove(name);
        if (process != null) {
            process.children().forEach(ProcessHandle::destroy);
            process.onExit()
                    .completeOnTimeout(process, 20, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly()
                    .onExit()
                    .join();
        }
    }

    @Override
    public void remove(String name) {
        stop(name);
        installed.remove(name);
    }

    @Override
    public List<Service> installed() {
        return List.copyOf(installed.values());
    }

    @Override
    public ServiceState state(String name) {
        return new ServiceState(running.containsKey(name) && running.get(name).isAlive(), 0);
    }

    @Override
    public List<String> log(String name, int lines) throws IOException {
        List<String> all = Files.readAllLines(logs.resolve(name));
        return all.subList(Math.max(0, all.size() - lines), all.size());
    }

    @Override
    public void close() {
        powerOff();
        onHost("ip link delete " + link);
        holder.destroy();
    }
}
