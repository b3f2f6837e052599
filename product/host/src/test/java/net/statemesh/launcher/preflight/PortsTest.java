// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import org.junit.jupiter.api.Test;

class PortsTest {
    @Test
    void takenPortIsRefusedWithItsHolderAndAnotherPort() throws IOException {
        try (ServerSocket holder = new ServerSocket(0)) {
            int port = holder.getLocalPort();
            assertThatExceptionOfType(StateMeshException.class)
                    .isThrownBy(() -> Ports.require("--https-port", port, List.of()))
                    .withMessageContaining("port " + port)
                    .satisfies(refusal -> {
                        assertThat(refusal.code()).isEqualTo(LauncherErrors.PORT_TAKEN);
                        assertThat(refusal.evidence().getFirst())
                                .contains("pid " + ProcessHandle.current().pid());
                        assertThat(refusal.next().getFirst()).contains("statemesh up --https-port ");
                    });
        }
    }

    @Test
    void takenApiPortIsRefusedBecauseLoginsNameIt() throws IOException {
        try (ServerSocket holder = new ServerSocket(0)) {
            assertThatExceptionOfType(StateMeshException.class)
                    .isThrownBy(() -> Ports.requireApi(holder.getLocalPort(), Path.of("zone.json"), List.of()))
                    .satisfies(refusal -> assertThat(refusal.next().getFirst()).contains("apiPort in zone.json"));
        }
    }

    @Test
    void substituteForATakenPortStaysInItsSeries() throws IOException {
        try (ServerSocket holder = new ServerSocket(0)) {
            int distance = Ports.firstFree(holder.getLocalPort(), 64).orElseThrow() - holder.getLocalPort();
            assertThat(distance).isPositive();
            assertThat(distance % 64).isZero();
        }
    }

    @Test
    void portOfTheZoneItselfIsNotRefused() throws IOException {
        try (ServerSocket holder = new ServerSocket(0)) {
            Ports.require(
                    "--https-port",
                    holder.getLocalPort(),
                    List.of(ProcessHandle.current().pid()));
            assertThat(Ports.isFree(holder.getLocalPort())).isFalse();
        }
    }

    @Test
    void registryLeavesItsUsualPortToWhoListensThereForAllAddresses() throws IOException {
        try (ServerSocket everywhere = new ServerSocket(0)) {
            int taken = everywhere.getLocalPort();
            assertThat(Ports.firstFreeAt("10.64.0.1", taken).orElseThrow()).isGreaterThan(taken);
        }
        try (ServerSocket elsewhere = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.2"))) {
            int port = elsewhere.getLocalPort();
            assertThat(Ports.firstFreeAt("10.64.0.1", port)).hasValue(port);
            assertThat(Ports.firstFreeAt("127.0.0.2", port).orElseThrow()).isGreaterThan(port);
        }
    }

    @Test
    void registryWhosePortWasTakenMeanwhileNamesTheHolder() throws IOException {
        long self = ProcessHandle.current().pid();
        try (ServerSocket holder = new ServerSocket(0)) {
            String registry = "10.64.0.1:" + holder.getLocalPort();
            assertThatExceptionOfType(StateMeshException.class)
                    .isThrownBy(() -> Ports.requireRegistry(registry, List.of()))
                    .withMessageContaining("port " + holder.getLocalPort() + " of this zone's registry")
                    .satisfies(refusal -> {
                        assertThat(refusal.code()).isEqualTo(LauncherErrors.PORT_TAKEN);
                        assertThat(refusal.evidence().getFirst()).contains("pid " + self);
                    });
            Ports.requireRegistry(registry, List.of(self));
        }
    }
}
