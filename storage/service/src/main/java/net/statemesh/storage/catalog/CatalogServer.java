// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Line;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a catalog voter while the directory lists this node. As leader, it serves queries and places replicas. The
 * transport authenticates peers, and this class authorizes them. Queries run concurrently with each other and the
 * planner thread.
 */
public final class CatalogServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogServer.class);
    private static final Duration PLANS = Duration.ofMillis(500);

    /** A new leader must collect reports before it treats nodes as missing. */
    private static final int TURNS_BEFORE_PLANS = 3;

    /** A leader never resends confirmed entries, so a voter whose disk was replaced needs a new leader. */
    private static final int TURNS_BEFORE_STEPPING_DOWN = 20;

    private static final int MAX_QUESTIONS_PER_LINE = 256;

    /** The response to a survey has all reports in one frame, which a single node must not fill. */
    private static final int MAX_UNVOUCHED_QUESTION_BYTES = 256 << 10;

    private final Path folder;
    private final String node;
    private final Supplier<Directory> directory;
    private final Credentials credentials;
    private final LongSupplier clockMillis;
    private final Daemon planner;
    private volatile Roster roster;
    private volatile @Nullable CatalogLog log;
    private boolean isClosed;
    private int turnsLed;
    private int turnsWithEmptyVoter;

    public CatalogServer(
            Path folder, Voter self, List<Voter> voters, Credentials credentials, LongSupplier clockMillis) {
        this(folder, self.node(), () -> Directory.ofFounders(voters, ""), credentials, clockMillis);
    }

    public CatalogServer(
            Path folder,
            String node,
            Supplier<Directory> directory,
            Credentials credentials,
            LongSupplier clockMillis) {
        this.folder = folder;
        this.node = node;
        this.directory = directory;
        this.credentials = credentials;
        this.clockMillis = clockMillis;
        roster = new Roster(clockMillis);
        planner = Daemon.start("catalog", Set.of(IOException.class), this::turn);
    }

    public boolean hasEmptyLog() {
        CatalogLog current = log;
        return current != null && current.isEmpty();
    }

    /** Accepts a connection. An empty response means that this voter is not the leader or rejects the query. */
    public Line.Receiver open(Line line, String peer) {
        Semaphore permits = new Semaphore(MAX_QUESTIONS_PER_LINE);
        return (id, body) -> {
            if (!permits.tryAcquire()) {
                line.send(id, _ -> {});
                return;
            }
            byte[] question = ByteBufUtil.getBytes(body);
            Thread.startVirtualThread(() -> {
                byte[] answer = answer(peer, question).map(Json::bytes).orElse(new byte[0]);
                permits.release();
                line.send(id, out -> out.writeBytes(answer));
            });
        };
    }

    private Optional<View> answer(String peer, byte[] json) {
        try {
            if (json.length > MAX_UNVOUCHED_QUESTION_BYTES && roster.isUnvouched(peer)) {
                throw new IOException("the query has more than " + MAX_UNVOUCHED_QUESTION_BYTES + " bytes");
            }
            Question question = Json.read(json, Question.class);
            recordReport(peer, question);
            CatalogLog current = log;
            return current != null && current.leads() ? Optional.of(lead(current, peer, question)) : Optional.empty();
        } catch (IOException e) {
            LOG.debug("event=query-failed peer={}", peer, e);
        } catch (RuntimeException e) {
            LOG.warn("event=query-refused peer={} cause=\"{}\"", peer, e.toString());
        }
        return Optional.empty();
    }

    private void recordReport(String peer, Question question) throws IOException {
        if (!peer.equals(Credentials.CONTROLLER) && roster.isGone(peer)) {
            throw new IOException("the zone has no such node");
        }
        if (question instanceof Question.Report(NodeReport report)) {
            roster.accept(peer, report);
        } else if (question instanceof Question.Survey survey) {
            require(peer.equals(Credentials.CONTROLLER), question);
            roster.accept(survey);
        }
    }

    private View lead(CatalogLog current, String peer, Question question) throws IOException {
        CatalogMachine.Content content = current.read();
        return switch (question) {
            case Question.Decide(Command command) ->
                viewOfOne(decide(current, content, peer, command), peer, command.volume());
            case Question.LookUp(String id) -> viewOfOne(content, peer, id);
            case Question.Report(NodeReport report) ->
                view(
                        content,
                        peer,
                        volume -> volume.copies().placed().contains(peer)
                                || report.heads().containsKey(volume.id())
                                || report.unrecovered().containsKey(volume.id())
                                || access().repairsAllVolumes(peer));
            case Question.Survey _ -> {
                List<String> voters = current.voters();
                yield new View(
                        content.foundedAtMillis(),
                        content.volumes(),
                        roster.addresses(content.volumes()),
                        List.of(),
                        roster.hosts(content.volumes(), voters),
                        roster.reports(),
                        voters);
            }
        };
    }

    /**
     * A node may only acquire a volume for itself, subject to {@link VolumeAccess}, or update one as its primary. Other
     * commands need the controller.
     */
    private CatalogMachine.Content decide(
            CatalogLog current, CatalogMachine.Content content, String peer, Command command) throws IOException {
        Catalog trial = new Catalog(content.volumes());
        switch (command) {
            case Command.Acquire acquire -> {
                require(acquire.node().equals(peer), command);
                if (trial.find(acquire.volume())
                        .filter(volume -> access().mayAcquire(peer, volume))
                        .isEmpty()) {
                    return content; // the node tries again, because the controller may not have seen its pod yet
                }
            }
            case Command.Update update -> {
                if (trial.find(update.volume())
                        .map(VolumeState::term)
                        .filter(term -> term.head().equals(peer) && term.epoch() == update.epoch())
                        .isEmpty()) {
                    return content;
                }
            }
            default -> require(peer.equals(Credentials.CONTROLLER), command);
        }
        // Try the command first: one that throws would stop every voter if it reached the log.
        return trial.find(command.volume()).equals(trial.apply(command, 1)) ? content : current.write(command);
    }

    private static void require(boolean isAllowed, Object what) {
        if (!isAllowed) {
            throw new IllegalArgumentException(
                    "the peer is not permitted to send " + what.getClass().getSimpleName());
        }
    }

    private VolumeAccess access() {
        return new VolumeAccess(node, roster);
    }

    private View viewOfOne(CatalogMachine.Content content, String peer, String id) throws IOException {
        return access().unlessRecovering(
                        peer, id, view(content, peer, volume -> volume.id().equals(id)));
    }

    private View view(CatalogMachine.Content content, String peer, Predicate<VolumeState> wanted) {
        List<VolumeState> volumes = content.volumes().stream().filter(wanted).toList();
        List<String> unattended = volumes.stream()
                .filter(volume -> access().isLeftTo(peer, volume))
                .map(VolumeState::id)
                .toList();
        return new View(content.foundedAtMillis(), volumes, roster.addresses(volumes), unattended, List.of(), Map.of());
    }

    private Duration turn() throws IOException, InterruptedException {
        Directory wanted = directory.get();
        Optional<Voter> self = wanted.find(node);
        if (self.isEmpty()) {
            closeLog();
            roster = new Roster(clockMillis); // only voters get reports, so do not count this time as silence
            return PLANS;
        }
        CatalogLog current = alive(self.get(), wanted);
        turnsLed = current.leads() ? turnsLed + 1 : 0;
        if (turnsLed > TURNS_BEFORE_PLANS) {
            current.beginChange(wanted);
            for (Command.Place place : roster.plan(current.read().volumes(), directory.get())) {
                current.write(place);
                LOG.info("event=placed volume={} nodes={} leaving={}", place.volume(), place.placed(), place.leaving());
            }
        }
        boolean isOneEmpty = turnsLed > 0
                && wanted.voters().stream()
                        .map(Voter::node)
                        .map(roster.reports()::get)
                        .anyMatch(report -> report != null && report.emptyLog());
        turnsWithEmptyVoter = isOneEmpty ? turnsWithEmptyVoter + 1 : 0;
        if (turnsWithEmptyVoter == TURNS_BEFORE_STEPPING_DOWN) {
            LOG.warn("event=stepping-down why=\"a voter has lost its log\"");
            current.stepDown();
        }
        return PLANS;
    }

    private synchronized CatalogLog alive(Voter self, Directory wanted) throws IOException, InterruptedException {
        if (isClosed) {
            throw new InterruptedException();
        }
        CatalogLog current = log;
        if (current == null || !current.isAlive() || !current.fits(wanted)) {
            closeLog();
            current = new CatalogLog(logFolder(wanted), self, wanted, credentials);
            log = current;
        }
        return current;
    }

    /** Retires the logs of other generations, because a restored directory could name an outdated one again. */
    private Path logFolder(Directory wanted) throws IOException {
        if (!wanted.hasTrustedVoters()) {
            return folder;
        }
        Path current = folder.resolve(Long.toString(wanted.generation()));
        AtomicFile.makeFolder(folder);
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(folder, "[0-9]*")) {
            for (Path other : logs) {
                if (!other.equals(current)) {
                    Files.move(other, folder.resolve("retired-" + UUID.randomUUID()));
                }
            }
        }
        return current;
    }

    private synchronized void closeLog() throws IOException {
        CatalogLog old = log;
        log = null;
        if (old != null) {
            old.close();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isClosed = true;
        planner.close();
        closeLog();
    }
}
