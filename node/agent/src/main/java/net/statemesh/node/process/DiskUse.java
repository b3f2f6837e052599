// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.SystemProgram;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What folders take on disk, by {@code du}: blocks and not lengths, so that holes in files and second names do not count. */
public final class DiskUse {
    private static final Logger LOG = LoggerFactory.getLogger(DiskUse.class);
    private static final long KIB = 1_024;
    private static final Duration LIMIT = Duration.ofHours(1);
    /** More than a line for every folder that a node can have. */
    private static final int MAX_OUTPUT_BYTES = 1 << 24;

    private DiskUse() {}

    /** Bytes by folder, in whole KiB; what does not exist has none. Takes as long as there are files. */
    public static Map<Path, Long> bytes(List<Path> folders) {
        List<Path> there = folders.stream().filter(Files::isDirectory).toList();
        Map<Path, Long> sizes = new HashMap<>();
        if (there.isEmpty()) {
            return sizes;
        }
        List<String> command = new ArrayList<>(List.of("du", "-skx", "--"));
        there.forEach(folder -> command.add(folder.toString()));
        try {
            // files that go while it looks make it complain and end badly; what it counted is right all the same
            SystemProgram.Result du = SystemProgram.of(
                            new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD))
                    .limit(LIMIT)
                    .keep(MAX_OUTPUT_BYTES)
                    .run();
            if (du.late()) {
                throw new IOException("did not finish within " + LIMIT);
            }
            du.output().lines().forEach(line -> {
                String[] fields = line.split("\t", 2);
                sizes.put(Path.of(fields[1]), Long.parseLong(fields[0]) * KIB);
            });
        } catch (IOException e) {
            LOG.warn("folders={} not measured: {}", there.size(), String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return sizes;
    }
}
