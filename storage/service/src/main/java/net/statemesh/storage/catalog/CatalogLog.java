// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.block.catalog.Command;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * This node's member of the catalog's Raft group. It accepts connections only from current and next voters. Reads and
 * writes block and may overlap; callers authorize the commands. The planner thread of {@link CatalogServer} changes the
 * voters, and replaces an instance that has died or no longer {@link #fits}.
 */
final class CatalogLog implements AutoCloseable {
    private static final RaftGroupId GROUP =
            RaftGroupId.valueOf(UUID.fromString("53746174-654d-6573-6856-6f6c756d6573"));

    /** Ratis' default of 150 ms is too short for busy nodes. */
    private static final TimeDuration ELECTION_TIMEOUT = TimeDuration.valueOf(500, TimeUnit.MILLISECONDS);

    private static final int ENTRIES_PER_SNAPSHOT = 4_096;

    private final CatalogMachine machine = new CatalogMachine();
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final RaftServer server;
    private final DivisionInfo info;

    private final List<Voter> known;
    private final long generation;
    private CompletableFuture<?> change = CompletableFuture.completedFuture(true);

    CatalogLog(Path folder, Voter self, Directory directory, Credentials credentials) throws IOException {
        known = directory.all();
        generation = directory.generation();
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(
                parameters,
                new GrpcTlsConfig(
                        credentials.keyManager(),
                        credentials.trusting(node -> directory.find(node).isPresent()),
                        true));

        server = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(self.node()))
                .setGroup(RaftGroup.valueOf(GROUP, peers(directory.founding() ? directory.voters() : List.of())))
                .setStateMachine(machine)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(settings(folder, Transport.socket(self.raftAddress())))
                .setParameters(parameters)
                .build();
        ExitUtils.disableSystemExit(); // replicas and primaries must survive a Ratis failure
        try {
            // Ratis keeps the first address that it learns for a peer, and those in the log may be outdated.
            server.getServerRpc().addRaftPeers(peers(known));
            server.start();
            info = server.getDivision(GROUP).getInfo();
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private static List<RaftPeer> peers(List<Voter> voters) {
        return voters.stream()
                .map(voter -> RaftPeer.newBuilder()
                        .setId(voter.node())
                        .setAddress(voter.raftAddress())
                        .build())
                .toList();
    }

    private static RaftProperties settings(Path folder, InetSocketAddress address) {
        RaftProperties settings = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(settings, List.of(folder.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(settings, ELECTION_TIMEOUT);
        RaftServerConfigKeys.Rpc.setTimeoutMax(settings, ELECTION_TIMEOUT.multiply(2));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings, ELECTION_TIMEOUT.multiply(2));
        RaftServerConfigKeys.Read.setOption(settings, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(settings, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(settings, ENTRIES_PER_SNAPSHOT);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(settings, 2);
        RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(
                settings, "200ms," + Integer.MAX_VALUE); // otherwise a returning voter waits 5 s
        GrpcConfigKeys.Server.setHost(settings, address.getHostString());
        GrpcConfigKeys.Server.setPort(settings, address.getPort());
        return settings;
    }

    /** Returns whether this server was started with the same generation, voters and addresses. */
    boolean fits(Directory directory) {
        return generation == directory.generation() && Set.copyOf(known).equals(Set.copyOf(directory.all()));
    }

    /** Returns the voters in the log, or none while a change is uncommitted. */
    List<String> voters() throws IOException {
        RaftServer.Division division = server.getDivision(GROUP);
        RaftConfiguration present = division.getRaftConf();
        boolean isSettled = present.getPreviousPeers().isEmpty()
                && present.getLogEntryIndex() <= division.getRaftLog().getLastCommittedIndex();
        return isSettled
                ? present.getCurrentPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .sorted()
                        .toList()
                : List.of();
    }

    /** Starts the planned change only if the current voters match, so that an outdated directory undoes nothing. */
    void beginChange(Directory directory) throws IOException {
        boolean isDue = !directory.next().equals(directory.voters())
                && voters().equals(directory.voters().stream()
                        .map(Voter::node)
                        .sorted()
                        .toList());
        if (isDue && change.isDone()) {
            change = server.setConfigurationAsync(new SetConfigurationRequest(
                    client, server.getId(), GROUP, calls.incrementAndGet(), peers(directory.next())));
        }
    }

    boolean isEmpty() {
        return info.getLastAppliedIndex() < 0;
    }

    void stepDown() throws IOException {
        server.transferLeadership(new TransferLeadershipRequest(
                client,
                server.getId(),
                GROUP,
                calls.incrementAndGet(),
                null,
                ELECTION_TIMEOUT.toLong(TimeUnit.MILLISECONDS)));
    }

    boolean leads() {
        return info.isLeaderReady();
    }

    /** Ratis closes itself after a disk failure or a long process pause. */
    boolean isAlive() {
        return info.isAlive();
    }

    /** Performs a linearizable read, which fails without a majority. */
    CatalogMachine.Content read() throws IOException {
        return submit(RaftClientRequest.readRequestType(), Message.EMPTY);
    }

    CatalogMachine.Content write(Command command) throws IOException {
        byte[] entry = Json.bytes(new CatalogMachine.Entry(System.currentTimeMillis(), command));
        return submit(RaftClientRequest.writeRequestType(), Message.valueOf(ByteString.copyFrom(entry)));
    }

    private CatalogMachine.Content submit(RaftClientRequest.Type type, Message message) throws IOException {
        RaftClientReply reply = server.submitClientRequest(RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(GROUP)
                .setCallId(calls.incrementAndGet())
                .setType(type)
                .setMessage(message)
                .build());
        if (!reply.isSuccess()) {
            throw new IOException("the voters do not agree", reply.getException());
        }
        return machine.content();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
