// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.lang.ref.Reference;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.machine.Json;

/**
 * Prepares the disks and the cloud-init seed, runs the guest, and reports the outcome with the exit codes of
 * {@link RunnerPod}.
 */
public final class Runner {
    private final PodFiles files;
    private final RunnerConfig config;
    private final Disks disks;
    private final Volumes volumes;
    private final PreviousRun previousRun;

    private Runner(PodFiles files) throws IOException {
        this.files = files;
        config = Json.standard().readValue(files.at(RunnerPod.CONFIG).toFile(), RunnerConfig.class);
        disks = new Disks(config, files, Runner::log);
        volumes = new Volumes(config.disks().stream().map(files::volume).toList());
        previousRun = new PreviousRun(files, config.disks().getFirst(), Runner::log);
    }

    /** The only argument is the root of the pod's files. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        PodFiles files = new PodFiles(Path.of(arguments[0]));
        Runner runner = new Runner(files);
        int exitCode;
        try {
            exitCode = runner.run();
        } catch (StateMeshException e) {
            log(e.sentence());
            exitCode = runner.report(RunnerPod.EXIT_REJECTED, e.sentence());
        } catch (IOException e) {
            log("error: " + describe(e));
            exitCode = 1;
        } finally {
            Reference.reachabilityFence(runner.volumes);
        }
        System.exit(exitCode);
    }

    private int run() throws IOException, InterruptedException {
        // The node restarts the container until the master has deleted the pod.
        if (Files.exists(outcomeFile())) {
            List<String> outcome = Files.readAllLines(outcomeFile());
            return report(Integer.parseInt(outcome.getFirst()), outcome.getLast());
        }
        String source = System.getenv(RunnerPod.MIGRATE_FROM);
        return source == null || Files.exists(files.scratch("arrived")) ? boot() : receive(source);
    }

    private int boot() throws IOException, InterruptedException {
        volumes.open();
        try {
            Seed.write(config, files);
            disks.prepare();
        } catch (StateMeshException e) {
            if (!disks.areAbsent()) {
                throw e;
            }
            log(e.sentence());
            return report(conclude(RunnerPod.EXIT_REJECTED_EMPTY, e.sentence()), e.sentence());
        }
        if (config.importOnly()) {
            becomeReady(_ -> {});
            // The master now replaces this pod.
            Thread.currentThread().join();
        }
        previousRun.restore();
        Guest guest = Guest.start(QemuCommand.booting(config, files), disks);
        guest.resume();
        return supervise(guest);
    }

    private int receive(String source) throws IOException, InterruptedException {
        // This stays if the runner is killed. A second attempt in the same pod could find the first one's request for
        // the disks.
        conclude(RunnerPod.EXIT_MIGRATION_FAILED, "the target pod was killed");
        Seed.write(config, files);
        Guest guest;
        try {
            guest = new Arrival(source, disks, volumes).receive();
        } catch (IOException e) {
            log("the migration failed: " + describe(e));
            int exitCode = e instanceof Arrival.UnsuitableException
                    ? RunnerPod.EXIT_NODE_UNSUITABLE
                    : RunnerPod.EXIT_MIGRATION_FAILED;
            return report(conclude(exitCode, describe(e)), describe(e));
        }
        Files.createFile(files.scratch("arrived"));
        Files.delete(outcomeFile());
        return supervise(guest);
    }

    private int supervise(Guest guest) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(guest), "shut down the guest"));
        log("the guest is running " + (config.kvm() ? "with KVM" : "in software emulation"));
        becomeReady(new Departure(guest, disks, volumes)::serve);
        return switch (guest.supervise()) {
            case STOPPED -> 0;
            case MIGRATED -> conclude(RunnerPod.EXIT_MIGRATED, "the guest has migrated");
            case POWERED_OFF -> {
                log("the guest powered itself off");
                yield conclude(RunnerPod.EXIT_POWERED_OFF, "the guest powered itself off");
            }
        };
    }

    /** Runs whenever the runner exits after the guest has started, even if QEMU has exited. */
    private void shutDown(Guest guest) {
        guest.shutDown();
        previousRun.save(guest.scrollback, guest.hasShutDownInPlace());
    }

    /** Records an outcome that every later start of this container repeats. */
    private int conclude(int exitCode, String message) throws IOException {
        Files.write(outcomeFile(), List.of(Integer.toString(exitCode), message.replace('\n', ' ')));
        return exitCode;
    }

    private int report(int exitCode, String message) throws IOException {
        Files.writeString(files.at("/dev/termination-log"), message);
        return exitCode;
    }

    private Path outcomeFile() {
        return files.scratch("outcome");
    }

    private static void becomeReady(Sockets.Handler handler) throws IOException {
        Sockets.serve(ServerSocketChannel.open().bind(new InetSocketAddress(RunnerPod.READY_PORT)), handler);
    }

    private static String describe(IOException e) {
        return String.valueOf(e instanceof FileSystemException ? e : e.getMessage());
    }

    private static void log(String line) {
        System.out.println(line);
    }
}
