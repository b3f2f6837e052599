// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses at which this node has reached peers, so that it finds the network after a restart even if its configured peers are gone.
 * The file is a cache: a node that cannot read or write it logs a warning and continues. One thread at a time.
 */
final class SavedAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(SavedAddresses.class);
    private static final String HEADER = "statemesh-peers 1";

    private final Path file;
    private List<PeerAddress> saved = List.of();

    SavedAddresses(Path file) {
        this.file = file;
    }

    List<PeerAddress> load() {
        if (!Files.exists(file)) {
            return saved;
        }
        try (Stream<String> stream = Files.lines(file)) {
            List<String> lines = stream.limit(1 + AddressBook.MAX_LEARNED).toList();
            if (lines.isEmpty() || !lines.getFirst().equals(HEADER)) {
                throw new IOException("the first line is not '" + HEADER + "'");
            }
            saved = lines.stream().skip(1).map(PeerAddress::of).toList();
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            LOG.warn("event=saved-peers-ignored file={} reason=\"{}\"", file, e.getMessage());
        }
        return saved;
    }

    /** Writes the file if the addresses have changed. */
    void save(List<PeerAddress> addresses) {
        if (addresses.equals(saved)) {
            return;
        }
        saved = addresses;
        String text = addresses.stream().map(each -> each + "\n").collect(Collectors.joining("", HEADER + "\n", ""));
        try {
            AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
        } catch (IOException e) {
            LOG.warn("event=peers-not-saved file={} reason=\"{}\"", file, e.getMessage());
        }
    }
}
