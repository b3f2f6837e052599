// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows an administrator through the life of a zone's control machines, on upstream etcd and Kubernetes. */
@Tag("kubernetes")
@Tag("machines")
class ControlMachinesTest {
    private static final String INSTALL = " --no-install --binaries \"$BINARIES\"";
    private static final String CREATE =
            "statemesh zone create --name z --domain example.test --address 192.0.2.1 --no-chain" + INSTALL;
    private static final String JOIN = "statemesh zone join \"$FILES/zone.age\"" + INSTALL + " --address 192.0.2.";
    private static final String RESTORE = "statemesh zone restore \"$FILES/zone.age\"" + INSTALL;
    private static final String REVISION = "kubectl create configmap marker -o jsonpath={.metadata.resourceVersion}";

    private BareMachines machines;

    @BeforeEach
    void connect(@TempDir Path root) throws IOException {
        Path binaries = Path.of(System.getProperty(
                "statemesh.binaries", root.resolve("upstream").toString()));
        if (binaries.startsWith(root)) {
            new Shell()
                    .run(Shell.statemesh(), "host", "download", binaries.toString())
                    .succeeded();
        }
        machines = new BareMachines(root, binaries);
    }

    @AfterEach
    void powerOff() {
        machines.close();
    }

    @Test
    @Timeout(3600)
    void zoneSurvivesMistakesAndTheLossOfItsMachines() throws IOException {
        machines.powerOn(1, "first");
        mistakesAreNamedAndChangeNothing();
        createResumesAfterAPowerCut();
        machines.run(
                        1,
                        "kubectl create secret generic kept --from-literal=key=plaintext-marker; statemesh zone backup \"$FILES/zone.age\"")
                .succeeded();
        assertThat(machines.run(1, "grep -rq plaintext-marker /var/lib/statemesh/zone")
                        .exitCode())
                .isOne();
        long revision = Long.parseLong(machines.run(1, REVISION).succeeded());
        blockedJoinKeepsTheQuorumAndResumes();
        controllersContinueWithoutTheFirstMachine();
        restoreNeedsOnlyTheBackupAndTheAddress(revision);
        expiredCertificatesAreRenewedAtBoot();
    }

    private void mistakesAreNamedAndChangeNothing() {
        machines.run(1, "ip route add 10.42.0.0/16 dev eth0").succeeded();
        refused(1, CREATE, "overlaps the route to 10.42.0.0/16");
        machines.run(1, "ip route delete 10.42.0.0/16; busybox httpd -p 8080 -h /run")
                .succeeded();
        refused(1, CREATE + " --http-port 8080", "ingress needs TCP port 8080");
        machines.run(1, "test ! -e /var/lib/statemesh/zone").succeeded();
    }

    private void createResumesAfterAPowerCut() throws IOException {
        machines.run(1, CREATE + " >/run/create.log 2>&1 &").succeeded();
        machines.eventually(1, "cat /run/create.log; grep -q 'etcd  *ready' /run/create.log");
        machines.powerOff(1);
        machines.powerOn(1, "first");
        machines.run(1, CREATE).succeeded();
        refused(1, "statemesh down --purge --yes", "belongs to a control machine");
    }

    private void blockedJoinKeepsTheQuorumAndResumes() throws IOException {
        machines.powerOn(2, "second");
        machines.run(
                        2,
                        "nft 'add table ip test; add chain ip test input { type filter hook input priority 0; }; add rule ip test input tcp dport 2380 drop'")
                .succeeded();
        refused(2, JOIN + "2 --timeout 15s", "TCP port 2380 of 192.0.2.2");
        machines.run(1, "kubectl create configmap still-writable").succeeded();
        machines.run(2, "nft delete table ip test; " + JOIN + 2).succeeded();
        machines.powerOn(3, "third");
        machines.run(3, JOIN + 3).succeeded();
    }

    private void controllersContinueWithoutTheFirstMachine() {
        machines.powerOff(1);
        machines.eventually(2, "statemesh apps deploy web --image registry.example.test/web:1 --port 8080 --no-wait");
        machines.eventually(3, "kubectl get pods | grep web");
        refused(2, "statemesh zone control remove control-3 --yes", "would lose its quorum");
        assertThat(machines.run(2, "statemesh zone control remove control-1 --yes; statemesh zone control list -o json")
                        .json()
                        .findValuesAsText("name"))
                .containsExactly("control-2", "control-3");
    }

    private void restoreNeedsOnlyTheBackupAndTheAddress(long revisionAfterBackup) throws IOException {
        machines.powerOff(2);
        machines.powerOff(3);
        machines.powerOn(4, "replacement");
        refused(4, RESTORE, "has the address 192.0.2.1");
        machines.run(4, "ip address add 192.0.2.1/24 dev eth0; " + RESTORE).succeeded();

        assertThat(machines.run(4, "kubectl get secret kept -o jsonpath={.data.key} | base64 -d")
                        .succeeded())
                .isEqualTo("plaintext-marker");
        assertThat(Long.parseLong(machines.run(4, REVISION).succeeded())).isGreaterThan(revisionAfterBackup + 100_000);
    }

    private void expiredCertificatesAreRenewedAtBoot() throws IOException {
        machines.powerOff(4);
        machines.powerOn(1, "replacement");
        machines.run(1, """
                cd /var/lib/statemesh/zone/pki
                expire() { openssl req -new -key $1.key -subj /CN=$1 | openssl x509 -req -CA $2.crt -CAkey $2.key -days -1 -out $1.crt; }
                expire etcd-server etcd-ca
                expire kube-apiserver zone-ca
                expire admin zone-ca
                statemesh host start
                """).succeeded();
        machines.eventually(
                1,
                "grep certificates-renewed /var/lib/statemesh/services/logs/zone-maintenance.log; statemesh host status; kubectl get secret kept");
    }

    private void refused(int machine, String command, String message) {
        Shell.Result result = machines.run(machine, command);
        assertThat(result.exitCode()).as(result.all()).isNotZero();
        assertThat(result.err().replaceAll("\\s+", " ")).contains(message);
    }
}
