// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;

/** Keeps the newest leaves of one pot, so that the wallet can claim after the zone has gone. */
final class LeavesArchive {
    private static final int KEPT = 48;

    private final Path folder;
    private final PaymentsContract payments;
    private final WatchedZone zone;
    private @Nullable Leaves cached;

    LeavesArchive(Path folder, PaymentsContract payments, WatchedZone zone) {
        this.folder = folder;
        this.payments = payments;
        this.zone = zone;
    }

    /** Returns the leaves of a root from the archive, or else gets and stores them. It throws if the zone does not provide them. */
    Leaves of(Word root) {
        if (cached == null || !cached.root().equals(root)) {
            cached = read(fileOf(root))
                    .filter(leaves -> leaves.root().equals(root))
                    .orElseGet(() -> fetch(root));
        }
        return cached;
    }

    /** Returns the newest stored leaves whose root is final. */
    Optional<Leaves> newestFinal() {
        return newestFirst().stream()
                .flatMap(file -> read(file).stream())
                .filter(this::isFinal)
                .findFirst();
    }

    private Leaves fetch(Word root) {
        Leaves leaves = zone.leaves(payments.pot(), root);
        if (!leaves.root().equals(root) || !leaves.pot().equals(payments.pot())) {
            throw PaymentErrors.error(PaymentErrors.NO_LEAVES, "The zone has sent the leaves of another root.");
        }
        Json.write(fileOf(root), leaves);
        // A zone must not be able to push the last valid claim out of the archive with roots that are never final.
        List<Path> old = newestFirst().stream().skip(KEPT).toList();
        Optional<Path> needed = old.isEmpty() ? Optional.empty() : newestFinal().map(kept -> fileOf(kept.root()));
        try {
            for (Path file : old) {
                if (!needed.equals(Optional.of(file))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return leaves;
    }

    private boolean isFinal(Leaves leaves) {
        return payments.view("isFinal", leaves.root()).asBoolean();
    }

    private Path fileOf(Word root) {
        return folder.resolve(root + ".json");
    }

    /** A damaged copy counts as missing, so that it is fetched again. */
    private static Optional<Leaves> read(Path file) {
        try {
            return Optional.of(Json.read(file, Leaves.class));
        } catch (StateMeshException _) {
            return Optional.empty();
        }
    }

    private List<Path> newestFirst() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
