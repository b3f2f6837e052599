// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.ref.Reference;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;

/** Prepares the disks and the cloud-init seed, runs the guest, and reports the outcome with the exit codes of {@link RunnerPod}. */
public final class Runner {
    private final PodFiles files;

    /** Keeps the locks reachable, because the garbage collector closes unreachable channels. */
    private final List<FileLock> locks = new ArrayList<>();

    private Runner(PodFiles files) {
        this.files = files;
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
            Files.writeString(files.at("/dev/termination-log"), e.sentence());
            exitCode = RunnerPod.EXIT_REJECTED;
        } catch (IOException e) {
            log("error: " + (e instanceof FileSystemException ? e : e.getMessage()));
            exitCode = 1;
        } finally {
            Reference.reachabilityFence(runner.locks);
        }
        System.exit(exitCode);
    }

    private int run() throws IOException, InterruptedException {
        // The node restarts the container until the master has deleted the pod.
        Path poweredOff = files.scratch("powered-off");
        if (Files.exists(poweredOff)) {
            return RunnerPod.EXIT_POWERED_OFF;
        }
        RunnerConfig config =
                new ObjectMapper().readValue(files.at(RunnerPod.CONFIG).toFile(), RunnerConfig.class);
        for (String disk : config.disks()) {
            lock(disk);
        }
        Seed.write(config, files);
        Disks disks = new Disks(config, files, Runner::log);
        disks.prepare();
        if (config.importOnly()) {
            becomeReady();
            // The master now replaces this pod.
            Thread.currentThread().join();
        }
        Guest guest = Guest.start(config, files, disks, Runner::log);
        Runtime.getRuntime().addShutdownHook(new Thread(guest::shutDown, "shut down the guest"));
        boolean isPoweredOff = guest.run(() -> {
            log("the guest is running " + (config.kvm() ? "with KVM" : "in software emulation"));
            becomeReady();
        });
        if (!isPoweredOff) {
            return 0;
        }
        Files.createFile(poweredOff);
        log("the guest powered itself off");
        return RunnerPod.EXIT_POWERED_OFF;
    }

    /** A volume is fenced between nodes, but two pods on one node can both mount it. */
    private void lock(String disk) throws IOException {
        FileLock lock = FileChannel.open(
                        files.volume(disk).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                .tryLock();
        if (lock == null) {
            throw new IOException("another virtual machine is using the disk " + disk);
        }
        locks.add(lock);
    }

    private static void becomeReady() throws IOException {
        Sockets.serve(ServerSocketChannel.open().bind(new InetSocketAddress(RunnerPod.READY_PORT)), _ -> {});
    }

    private static void log(String line) {
        System.out.println(line);
    }
}
