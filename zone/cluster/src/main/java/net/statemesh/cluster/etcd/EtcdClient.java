// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.Executable;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;

/**
 * Administers etcd through one member with {@code etcdctl}. A failed operation throws
 * {@link ClusterErrors#ETCD_FAILED}.
 */
public final class EtcdClient {
    private final List<String> etcdctl;

    EtcdClient(Path binaries, Path pki, String address) {
        etcdctl = List.of(
                binaries.resolve("etcdctl").toString(),
                "--endpoints=" + EtcdServer.clientUrl(address),
                "--cacert=" + pki.resolve(EtcdServer.AUTHORITY + ".crt"),
                "--cert=" + pki.resolve(EtcdServer.CLIENT_IDENTITY + ".crt"),
                "--key=" + pki.resolve(EtcdServer.CLIENT_IDENTITY + ".key"));
    }

    /** Returns whether the member responds and its cluster has a quorum. */
    public boolean isHealthy() throws IOException {
        return Executable.system(command("endpoint", "health")).succeeded();
    }

    public List<EtcdMember> members() throws IOException {
        return Json.standard()
                .readTree(run("list its members", command("member", "list", "--write-out=json")))
                .path("members")
                .valueStream()
                .map(member -> new EtcdMember(
                        member.path("ID").bigIntegerValue().toString(16),
                        URI.create(member.at("/peerURLs/0").asText()).getHost(),
                        member.path("isLearner").asBoolean()))
                .toList();
    }

    public Optional<EtcdMember> memberAt(String address) throws IOException {
        return members().stream()
                .filter(member -> member.address().equals(address))
                .findFirst();
    }

    /** Adds a member without a vote, so that the cluster keeps its quorum even if the new member never starts. */
    public void addLearner(String name, String address) throws IOException {
        run("add " + name, command("member", "add", name, "--learner", "--peer-urls=" + EtcdServer.peerUrl(address)));
    }

    /** Gives a learner its vote. etcd refuses this until the learner has caught up. */
    public void promote(EtcdMember learner) throws IOException {
        run(
                "replicate to TCP port " + EtcdServer.PEER_PORT + " of " + learner.address(),
                command("member", "promote", learner.id()));
    }

    public void remove(EtcdMember member) throws IOException {
        run("remove the member at " + member.address(), command("member", "remove", member.id()));
    }

    /** Returns the keys below a prefix, without the prefix. Works without a quorum. */
    public List<String> keysBelow(String prefix) throws IOException {
        return run("list keys", command("get", prefix, "--prefix", "--keys-only", "--consistency=s"))
                .lines()
                .filter(key -> key.startsWith(prefix))
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** Writes a consistent copy of the member's database. Works without a quorum. */
    public void snapshot(Path file) throws IOException {
        run("take a snapshot", command("snapshot", "save", file.toString()));
    }

    private List<String> command(String... arguments) {
        return Stream.concat(etcdctl.stream(), Stream.of(arguments)).toList();
    }

    static String run(String purpose, List<String> command) throws IOException {
        SystemProgram.Result result = Executable.system(command);
        if (!result.succeeded()) {
            throw new StateMeshException(
                    ClusterErrors.ETCD_FAILED,
                    "etcd could not " + purpose + ".",
                    result.errors().lines().reduce((_, last) -> last).stream().toList(),
                    List.of("statemesh host status", "statemesh host logs etcd"));
        }
        return result.output();
    }
}
