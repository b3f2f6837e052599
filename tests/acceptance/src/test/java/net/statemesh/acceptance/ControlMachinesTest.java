// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static net.statemesh.acceptance.BareBucket.KEYS;
import static net.statemesh.acceptance.BareZone.CREATE;
import static net.statemesh.acceptance.BareZone.NODE_JOIN;
import static net.statemesh.acceptance.BareZone.request;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows a zone through the loss of one control machine, of its control plane, and of all control machines. */
@Tag("machines")
class ControlMachinesTest {
    private static final String JOIN =
            "statemesh zone join /srv/join.age" + BareMachines.BINARIES + " --address 192.0.2.";
    private static final String SCHEDULE = "statemesh zone backup s3://backups/z --schedule @yearly --keep 1";
    private static final String RESTORE = KEYS + "statemesh zone restore s3://backups/z" + BareMachines.BINARIES;
    private static final String REVISION = "kubectl create configmap marker -o jsonpath={.metadata.resourceVersion}";
    private static final String CONTROL_PLANE =
            " statemesh-{etcd,kube-apiserver,kube-controller-manager,zone-master,zone-storage,enrollment,registry,chain}";
    private static final String SECRET = "kubectl create secret generic kept --from-literal=key=plaintext-marker";
    private static final String PAYEE = "0x" + "12".repeat(20);
    private static final List<Integer> NODES = List.of(5, 6);

    private BareMachines machines;
    private BareZone zone;

    @BeforeEach
    void connect(@TempDir Path work) throws IOException {
        machines = new BareMachines(work);
        zone = new BareZone(machines);
    }

    @AfterEach
    void powerOff() throws IOException {
        machines.close();
    }

    @Test
    @Timeout(3600)
    void mistakesAreNamedAndInterruptedCommandsResume() throws IOException {
        machines.powerOn(1, "control-1", "first");
        mistakesAreNamedAndChangeNothing();
        createResumesAfterAPowerCut();
        nodeJoinNamesAWrongClockAndResumesAfterAPowerCut();
        upgradeRestartsOnlyWhatHasChanged();
        revocationOutlastsTheLossOfItsFile();
        expiredCertificatesAreRenewedAtBoot();
        restoreBringsBackTheLedgerAndTheRevocation();
        blockedJoinKeepsTheQuorumAndResumes();
    }

    @Test
    @Timeout(3600)
    void zoneSurvivesTheLossOfItsMachines() throws IOException {
        createThreeControlMachinesAndTwoNodes();
        zone.deploy(1, "statemesh", "notes", " --volume data:/data:512Mi");
        deploysContinueWithoutTheFirstMachine();
        BareBucket.start(machines);
        // The first machine is lost but still listed, so the second one must step in.
        scheduleBackups(3);
        assertThat(addressesOfBackups(3)).containsExactly("192.0.2.2");
        anotherMachineTakesOverTheChain();
        machines.run(2, "statemesh zone backup --now");
        assertThat(addressesOfBackups(3))
                .as("the backups that retention has left")
                .containsExactly("192.0.2.2");
        long revision = Long.parseLong(machines.run(2, REVISION));
        workloadsServeWithoutTheControlPlane();
        restoreBringsBackTheChainNodesAndVolumes(revision);
    }

    private void mistakesAreNamedAndChangeNothing() {
        machines.run(1, "ip route add 10.42.0.0/16 dev eth0");
        machines.refuses(1, CREATE, "overlaps the route to 10.42.0.0/16");
        machines.run(1, "ip route delete 10.42.0.0/16; busybox httpd -p 8080 -h /run");
        machines.refuses(1, CREATE + " --http-port 8080", "ingress needs TCP port 8080");
        machines.run(1, "test ! -e /var/lib/statemesh/zone");
    }

    private void createResumesAfterAPowerCut() throws IOException {
        machines.run(1, CREATE + " >/run/create.log 2>&1 &");
        machines.eventually(1, "cat /run/create.log; grep -q 'etcd  *ready' /run/create.log");
        machines.powerOff(1);
        machines.powerOn(1, "control-1", "first");
        machines.run(1, CREATE);
        machines.refuses(1, "statemesh down --purge --yes", "belongs to a control machine");
        machines.run(1, SECRET);
        assertThat(machines.attempt(1, "grep -rq plaintext-marker /var/lib/statemesh/zone/etcd")
                        .exitCode())
                .isOne();
    }

    private void blockedJoinKeepsTheQuorumAndResumes() throws IOException {
        machines.run(1, "statemesh zone backup /srv/join.age --no-images");
        machines.powerOn(2, "control-2", "second");
        machines.run(
                2, "nft 'table ip test { chain in { type filter hook input priority 0; tcp dport 2380 drop; }; }'");
        machines.refuses(2, JOIN + "2 --timeout 15s", "TCP port 2380 of 192.0.2.2");
        machines.run(1, "kubectl create configmap still-writable");
        machines.run(2, "nft delete table ip test; " + JOIN + 2);
        assertThat(requestAsNode(2)).isEqualTo("403");
        assertThat(machines.run(2, "statemesh zone backup /srv/second.age 2>&1"))
                .contains("copying the ledger")
                .doesNotContain("warning");
        machines.eventually(
                2,
                "/var/lib/statemesh/zone/postgres/patronictl switchover ledger --force --candidate control-2 || true; "
                        + "curl -s 127.0.0.1:15431/metrics | grep '^statemesh_billing_active 1'");
        machines.eventually(2, "statemesh bill -o json | grep 'creditMicros.*5000000'");
    }

    private void nodeJoinNamesAWrongClockAndResumesAfterAPowerCut() throws IOException {
        zone.invite(5);
        machines.refuses(
                5,
                "FAKETIME_FORCE_MONOTONIC_FIX=0 faketime --exclude-monotonic -f +1h " + NODE_JOIN,
                "ahead of the zone's");
        machines.run(5, NODE_JOIN + " >/run/join.log 2>&1 &");
        machines.eventually(5, "cat /run/join.log; grep -q enrolled /run/join.log");
        machines.powerOff(5);
        machines.powerOn(5, "node-5", "node-5");
        machines.run(5, NODE_JOIN + "; cp -r /etc/statemesh/node /srv/node");
        machines.powerOff(5);
    }

    private void upgradeRestartsOnlyWhatHasChanged() {
        String process = "systemctl show --value --property=InvocationID statemesh-";
        String etcd = machines.run(1, process + "etcd");
        String master = machines.run(1, process + "zone-master");
        machines.run(1, "sed -i 's/$/-next/' /usr/lib/statemesh/version");

        machines.run(1, "statemesh zone upgrade --backup /srv/upgrade.age" + BareMachines.BINARIES);

        assertThat(machines.run(1, process + "etcd")).isEqualTo(etcd);
        assertThat(machines.run(1, process + "zone-master")).isNotEqualTo(master);
        assertThat(machines.run(1, process + "zone-master"))
                .as("the process behind the alias")
                .isEqualTo(machines.run(1, process + "control-components"));
        assertThat(requestAsNode(1)).isEqualTo("200");
    }

    /** The unit of the enrollment service is an alias, so these commands also stop and start the master. */
    private void revocationOutlastsTheLossOfItsFile() {
        machines.run(
                1, "statemesh node revoke node-5 --yes; systemctl stop statemesh-kube-apiserver statemesh-enrollment");
        machines.run(
                1, "cd /var/lib/statemesh/zone/kubernetes/authorization; rm *; systemctl start statemesh-enrollment");
        machines.eventually(1, "test -e /var/lib/statemesh/zone/kubernetes/authorization/authorizers.yaml");
        machines.run(1, "systemctl stop statemesh-enrollment; systemctl start statemesh-kube-apiserver");
        machines.eventually(1, "kubectl get --raw /readyz");

        // Kubernetes reports a denial by an unreachable webhook as an internal error.
        assertThat(requestAsNode(1)).isEqualTo("500");
    }

    private void restoreBringsBackTheLedgerAndTheRevocation() throws IOException {
        machines.eventually(1, "statemesh bill credit 5 --reason Trial --id trial");
        BareBucket.start(machines);
        machines.refuses(1, KEYS + "AWS_SECRET_ACCESS_KEY=wrong " + SCHEDULE, "AWS_SECRET_ACCESS_KEY");
        machines.refuses(1, "statemesh zone backup --status", "no backup schedule");
        scheduleBackups(1);
        machines.powerOff(1);
        machines.powerOn(1, "control-1", "replacement");

        assertThat(addressesOfBackups(1)).containsExactly("192.0.2.1");
        machines.run(1, RESTORE);
        machines.run(1, "statemesh zone backup --now; statemesh zone backup --status");

        assertThat(requestAsNode(1)).isEqualTo("403");
        assertThat(machines.attempt(1, "statemesh bill -o json")
                        .json()
                        .findPath("creditMicros")
                        .asLong())
                .isEqualTo(5_000_000);
    }

    private void scheduleBackups(int control) {
        machines.run(control, KEYS + SCHEDULE);
        machines.eventually(control, "statemesh zone backup --status -o json | grep lastSuccess");
    }

    private List<String> addressesOfBackups(int machine) {
        return machines.attempt(machine, KEYS + "statemesh zone restore s3://backups/z --list -o json")
                .json()
                .findValuesAsText("address");
    }

    /** Returns the HTTP status with which a machine's API server responds to the certificate of node-5. */
    private String requestAsNode(int control) {
        return machines.run(
                control,
                "cd /srv/node; curl -sS -o /dev/null -w '%{http_code}' --cacert ca.crt --cert client.crt --key tls.key https://127.0.0.1:6443/api/v1/services");
    }

    private void createThreeControlMachinesAndTwoNodes() throws IOException {
        machines.powerOn(1, "control-1", "first");
        machines.run(1, CREATE + " --no-billing");
        machines.run(1, SECRET + "; statemesh zone backup /srv/join.age --no-images");
        for (int control : List.of(2, 3)) {
            machines.powerOn(control, "control-" + control, "control-" + control);
            machines.run(control, JOIN + control);
        }
        for (int node : NODES) {
            zone.invite(node);
        }
        NODES.parallelStream().forEach(node -> machines.run(node, NODE_JOIN));
    }

    private void deploysContinueWithoutTheFirstMachine() throws IOException {
        pay(1);
        machines.run(
                1,
                "statemesh users add alice --server https://api.z.example.test:6443 >/srv/alice; statemesh projects create shop --owner alice");
        machines.eventually(
                2,
                "test -e /var/lib/statemesh/zone/registry/images/docker/registry/v2/repositories/default/notes/_manifests/tags/latest");
        machines.powerOff(1);

        machines.eventually(
                3, "dig +short @192.0.2.2 api.z.example.test | sort | xargs | grep -x '192.0.2.2 192.0.2.3'");
        // Alice's resolver still lists the dead machine first.
        machines.run(3, "printf '192.0.2.%s api.z.example.test\\n' 1 2 >>/etc/hosts");
        machines.eventually(
                3,
                "statemesh login --data /root/alice </srv/alice; kubectl --kubeconfig /root/alice/kubeconfig get pods");
        zone.deploy(3, "statemesh --data /root/alice", "web", " --project shop");
    }

    private void anotherMachineTakesOverTheChain() {
        machines.refuses(2, "statemesh zone control remove control-3 --yes", "would lose its quorum");
        machines.run(2, "statemesh zone control remove control-1 --yes");
        assertThat(machines.attempt(2, "statemesh zone control list -o json")
                        .json()
                        .findValuesAsText("name"))
                .containsExactly("control-2", "control-3");
        pay(3);
        assertThat(balance(2)).isEqualTo("2");
    }

    private void workloadsServeWithoutTheControlPlane() {
        machines.eventually(2, request(2, "notes"));
        int node = Integer.parseInt(machines.run(2, "kubectl get pods -o jsonpath={.items[0].spec.nodeName}")
                .replace("node-", ""));
        String container = machines.run(
                2, "basename $(kubectl get pods -o jsonpath={.items[0].status.containerStatuses[0].containerID})");
        List.of(2, 3).forEach(control -> machines.run(control, "systemctl stop" + CONTROL_PLANE));

        for (int control : List.of(2, 3)) {
            machines.run(control, request(control, "notes") + "; " + request(control, "web"));
            assertThat(machines.run(5, "dig +short @192.0.2." + control + " web.z.example.test"))
                    .contains("192.0.2." + control);
        }
        machines.run(
                node,
                "ctr -a /run/statemesh/containerd/containerd.sock -n k8s.io tasks exec --exec-id test " + container
                        + " busybox sh -ec 'busybox wget -O /data/page http://notes:8080; busybox sync /data/page'");
    }

    private void restoreBringsBackTheChainNodesAndVolumes(long revisionAfterBackup) throws IOException {
        machines.powerOff(2);
        machines.powerOff(3);
        machines.powerOn(4, "control-2", "replacement");
        machines.refuses(4, RESTORE, "has the address 192.0.2.2");
        machines.powerOff(4);
        machines.powerOn(2, "control-2", "replacement");
        machines.refuses(2, RESTORE, "does not know which nodes were revoked");
        machines.run(5, "cp /var/lib/statemesh/mesh/membership.json /srv");
        assertThat(machines.run(2, RESTORE + " --membership /srv/membership.json 2>&1"))
                .contains("need new credentials", "alice");

        assertThat(machines.run(2, "kubectl get secret kept -o jsonpath={.data.key} | base64 -d"))
                .isEqualTo("plaintext-marker");
        assertThat(Long.parseLong(machines.run(2, REVISION))).isGreaterThan(revisionAfterBackup + 100_000);
        pay(2);
        assertThat(balance(2)).isEqualTo("3");
        machines.eventually(2, "journalctl -u statemesh-zone-storage | grep event=volume-recovered");
        // A new pod must mount the volume through the new catalog, and find what was written after the backup.
        machines.run(2, "kubectl delete pods --all");
        machines.eventually(2, "kubectl exec $(kubectl get pods -o name) -- busybox grep -x notes /data/page");
        machines.eventually(2, "statemesh volumes info notes-data | grep Healthy; " + request(2, "web"));
        NODES.forEach(node -> machines.eventually(node, "curl -fsS http://127.0.0.1:9650/readyz"));
    }

    private void expiredCertificatesAreRenewedAtBoot() throws IOException {
        machines.run(1, """
                cd /var/lib/statemesh/zone/pki
                expire() { openssl req -new -key $1.key -subj /CN=$1 | openssl x509 -req -CA $2.crt -CAkey $2.key -days -1 -out $1.crt; }
                expire etcd-server etcd-ca
                expire kube-apiserver zone-ca
                expire admin zone-ca
                """);
        machines.powerOff(1);
        machines.powerOn(1, "control-1", "first");
        machines.eventually(
                1,
                "statemesh host logs zone-maintenance --tail 1000 | grep certificates-renewed; statemesh host status; kubectl get secret kept");
    }

    private void pay(int control) {
        machines.run(control, "statemesh chain send " + PAYEE + " 1wei");
    }

    private String balance(int control) {
        return machines.attempt(control, "statemesh chain account " + PAYEE + " -o json")
                .json()
                .path("balanceWei")
                .asText();
    }
}
