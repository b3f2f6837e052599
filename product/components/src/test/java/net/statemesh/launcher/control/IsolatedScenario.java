// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import net.statemesh.launcher.process.Command;
import org.awaitility.Awaitility;

/** A test that runs in a JVM with its own network, mounts and cgroup. All its processes end with it. */
public interface IsolatedScenario {
    void perform(Path folder) throws Exception;

    static void run(Class<? extends IsolatedScenario> scenario, Path folder) throws Exception {
        Path unified = Path.of("/sys/fs/cgroup/unified");
        Path cgroup = Files.createDirectory(
                (Files.exists(unified) ? unified : unified.getParent()).resolve("scenario-" + UUID.randomUUID()));
        ProcessBuilder builder = new ProcessBuilder(
                "timeout",
                "--signal=KILL",
                "600",
                "unshare",
                "--net",
                "--pid",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-ec",
                "echo $$ > $0/cgroup.procs; mount -t tmpfs run /run; ip link set lo up; exec \"$@\"",
                cgroup.toString(),
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                IsolatedScenario.class.getName(),
                scenario.getName(),
                folder.toString());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        try {
            Process process = builder.redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isZero();
        } finally {
            await().until(() -> Command.attempt(List.of("find", cgroup.toString(), "-type", "d", "-delete"))
                    .succeeded());
        }
    }

    static void main(String[] words) throws Exception {
        assertThat(ProcessHandle.current().pid())
                .as("the PID in the new namespaces")
                .isOne();
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
        Constructor<?> constructor = Class.forName(words[0]).getDeclaredConstructor();
        constructor.setAccessible(true);
        ((IsolatedScenario) constructor.newInstance()).perform(Path.of(words[1]));
        System.exit(0);
    }

    default Process start(List<String> command) throws IOException {
        return new ProcessBuilder(command).inheritIO().start();
    }

    default void shell(String script) {
        Command.run(List.of("sh", "-ec", script));
    }
}
