// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.acceptance.Shell;

/**
 * A stranger whose machine has only the package, the network file and a funded key.
 *
 * @param name the name of the machine and of its node
 * @param account the address of the key
 */
record GuestOperator(Setup setup, String name, String address, String account) {
    private static final String API = "https://127.0.0.1:6443";

    static GuestOperator boot(Setup setup, int number) throws IOException {
        String name = "guest-" + number;
        String address = setup.admin().ok("dev", "node", "add", name).strip();
        Path files = setup.zone().folder().resolve("nodes/" + name + "/etc/statemesh");
        Files.copy(networkFile(setup), files.resolve("public.json"));
        String key = files.resolve("my.key").toString();
        String account =
                setup.admin().ok("chain", "keys", "new", key, "--unencrypted").strip();
        setup.fund("chain", "send", account, "100");
        return new GuestOperator(setup, name, address, account);
    }

    /** Returns where the administrator publishes the network file. */
    static Path networkFile(Setup setup) {
        return setup.zone().home().resolve("public.json");
    }

    /** Returns the cgroup of the machine's pods. */
    String cgroup() {
        return "/sm-" + setup.file("zone.json").path("network") + "/" + name + "/pods";
    }

    Shell.Result join(String options) {
        return joinIn(cgroup(), options);
    }

    Shell.Result joinIn(String cgroup, String options) {
        String binaries = Shell.json(setup.zone().folder().resolve("nodes/node-1/etc/statemesh/node/settings.json"))
                .path("binaries")
                .asText();
        return run(
                "cd /etc/statemesh; statemesh node join %s --network public.json --operator-key my.key --name %s --yes --no-install --cgroup-root %s %s %s"
                        .formatted(
                                setup.file("zone.json").path("name").asText(),
                                name,
                                cgroup,
                                binaries.isEmpty() ? "" : "--binaries " + binaries,
                                options));
    }

    Shell.Result run(String script) {
        return setup.admin().on(name, script);
    }

    /** Runs kubectl with the node's credentials. */
    Shell.Result kubectl(String... arguments) {
        return withCredentials(
                "kubectl --kubeconfig=/dev/null --server=" + API
                        + " --certificate-authority=ca.crt --client-certificate=client.crt --client-key=tls.key",
                arguments);
    }

    /** Sends a merge patch with the node's credentials. Unlike kubectl, it does not read the object first. */
    Shell.Result patch(String path, String json) {
        return withCredentials(
                "curl -sS --fail-with-body --cacert ca.crt --cert client.crt --key tls.key -X PATCH -H Content-Type:application/merge-patch+json",
                "--data",
                json,
                API + path);
    }

    private Shell.Result withCredentials(String command, String... arguments) {
        List<String> prefix = List.of(
                "--net=/run/netns/sm-" + setup.file("zone.json").path("network") + "-" + name,
                "--wd=" + setup.zone().folder().resolve("nodes/" + name + "/etc/statemesh/node"),
                "sh",
                "-c",
                command + " \"$@\"",
                "sh");
        return setup.admin().run("nsenter", Journey.words(prefix, arguments));
    }

    JsonNode reputation() {
        return Journey.json(setup.admin(), "node", "reputation", name);
    }

    JsonNode earnings() {
        return Journey.json(setup.admin(), "node", "earnings", name);
    }

    BigInteger rewardsWei() {
        return new BigInteger(earnings().path("earnedWei").asText());
    }

    void awaitPromotion() {
        Journey.eventually(() -> {
            JsonNode reputation = reputation();
            assertThat(reputation.path("tier").asText()).as("%s", reputation).isEqualTo("measured");
        });
    }

    /** Waits until an amount in the earnings from workloads is positive. */
    void awaitEarnings(String field) {
        Journey.eventually(() -> {
            JsonNode workloads = earnings().path("workloads");
            assertThat(workloads.path(field).asLong())
                    .as("%s in %s", field, workloads)
                    .isPositive();
        });
    }
}
