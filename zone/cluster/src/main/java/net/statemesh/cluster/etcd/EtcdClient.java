// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
    public static final String SPACE_ALARM = "NOSPACE";

    private static final String SLOW = "--command-timeout=10m";

    private final List<String> etcdctl;

    /** The size of the database file, and the part of it that a defragmentation keeps. */
    public record Status(long revision, long sizeBytes, long usedBytes) {}

    EtcdClient(Path binaries, Path pki, String address) {
        etcdctl = List.of(
                binaries.resolve("etcdctl").toString(),
                "--endpoints=" + EtcdServer.clientUrl(address),
                "--cacert=" + pki.resolve(EtcdServer.AUTHORITY + ".crt"),
                "--cert=" + pki.resolve(EtcdServer.CLIENT_IDENTITY + ".crt"),
                "--key=" + pki.resolve(EtcdServer.CLIENT_IDENTITY + ".key"));
    }

    /** Returns whether the member responds and its cluster has a quorum, even if it is full. */
    public boolean isHealthy() throws IOException {
        return Executable.system(command("get", "health")).succeeded();
    }

    public Status status() throws IOException {
        JsonNode status = Json.standard()
                .readTree(run("report its size", command("endpoint", "status", "--write-out=json")))
                .at("/0/Status");
        return new Status(
                status.at("/header/revision").asLong(),
                status.path("dbSize").asLong(),
                status.path("dbSizeInUse").asLong());
    }

    /** Returns the kinds of the alarms of all members. */
    public Set<String> alarms() throws IOException {
        return run("list its alarms", command("alarm", "list"))
                .lines()
                .filter(line -> line.contains("alarm:"))
                .map(line -> line.replaceFirst(".*alarm:", "").strip())
                .collect(Collectors.toSet());
    }

    /** Clears the alarms of every kind. */
    public void disarm() throws IOException {
        run("clear its alarms", command("alarm", "disarm"));
    }

    /** Discards the history on all members. */
    public void compact() throws IOException {
        SystemProgram.Result result =
                Executable.system(command("compact", Long.toString(status().revision()), "--physical", SLOW));
        if (!result.errors().contains("has been compacted")) {
            output("discard its history", result);
        }
    }

    /** Shrinks the member's file. It serves no request meanwhile. */
    public void defragment() throws IOException {
        run("defragment its database", command("defrag", SLOW));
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
        return output(purpose, Executable.system(command));
    }

    private static String output(String purpose, SystemProgram.Result result) {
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
