// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A virtual machine as the owner of its project uses it. */
public record GuestMachine(Actor owner, String name, String user) {
    /** Emulation on a busy machine is slow. */
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(15);

    static ConditionFactory await() {
        return Awaitility.await().atMost(BOOT_LIMIT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2));
    }

    Path key() {
        return owner.home().resolve("vm-key");
    }

    public Shell.Result create(String... options) {
        if (Files.notExists(key())) {
            owner.shell()
                    .run("ssh-keygen", "-qt", "ed25519", "-N", "", "-f", key().toString())
                    .succeeded();
        }
        return run(
                "create",
                Stream.concat(Stream.of(Shell.LONG_TIMEOUT, "--ssh-key=" + key() + ".pub"), Stream.of(options))
                        .toArray(String[]::new));
    }

    Shell.Result run(String verb, String... options) {
        return owner.statemesh(
                Stream.concat(Stream.of("vms", verb, name), Stream.of(options)).toArray(String[]::new));
    }

    /** Fails if the host key has changed since the first connection. */
    public String ssh(String script) {
        return owner.statemesh(
                        "vms",
                        "ssh",
                        user + "@" + name,
                        "-i",
                        key().toString(),
                        "--",
                        "-oBatchMode=yes",
                        knownHostsOption(),
                        script)
                .succeeded()
                .strip();
    }

    String knownHostsOption() {
        return "-oUserKnownHostsFile=" + owner.home().resolve("known_hosts");
    }

    String bootId() {
        return ssh("cat /proc/sys/kernel/random/boot_id");
    }

    public JsonNode status() {
        return owner.kubectl("get", "virtualmachine", name, "-o", "json").json().path("status");
    }

    public String node() {
        return status().path("node").asText();
    }

    public String url() {
        return status().at("/urls/0").asText();
    }

    public void awaitPage(String text) {
        String url = url();
        await().untilAsserted(
                        () -> assertThat(owner.curl(url, "-f").succeeded()).contains(text));
    }

    void awaitPhase(String phase) {
        await().until(this::status, status -> status.path("phase").asText().equals(phase));
    }

    /** Sends a line to the serial console. */
    void type(String line) {
        owner.shell()
                .run("sh", "-c", "echo \"$2\" | \"$0\" vms console \"$1\"", Shell.statemesh(), name, line)
                .succeeded();
    }

    void awaitConsole(String pattern) {
        await().untilAsserted(
                        () -> assertThat(run("console", "--log").succeeded()).containsPattern("(?s)" + pattern));
    }

    void awaitRunningAwayFrom(String node) {
        await().until(
                        this::status,
                        status -> status.path("phase").asText().equals("Running")
                                && !status.path("node").asText().equals(node));
    }
}
