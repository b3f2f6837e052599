// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.validation.FileSystemValidation;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.store.FileSystemErrors;
import net.statemesh.cli.store.TypedSize;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The sizes of a file system. */
final class SizeOptions {
    @Option(
            names = "--size",
            paramLabel = "SIZE",
            description = "Quota for the files, such as 50Gi, or none (default).")
    private @Nullable String size;

    @Option(
            names = "--metadata-size",
            paramLabel = "SIZE",
            description = "Size of the metadata volume (default: 4Gi). It cannot shrink.")
    private @Nullable String metadataSize;

    boolean isGiven() {
        return size != null || metadataSize != null;
    }

    FileSystemSpec applyTo(FileSystemSpec spec) {
        return new FileSystemSpec(
                size == null
                        ? spec.size()
                        : size.equals("none")
                                ? null
                                : TypedSize.between(FileSystemSpec.MIN_SIZE, FileSystemSpec.MAX_SIZE, "--size", size),
                metadataSize == null
                        ? spec.metadataSize()
                        : TypedSize.between(
                                FileSystemSpec.MIN_METADATA_SIZE,
                                FileSystemSpec.MAX_METADATA_SIZE,
                                "--metadata-size",
                                metadataSize),
                spec.bucket(),
                spec.rebuild(),
                spec.restartNonce());
    }

    static void validate(String name, FileSystemSpec spec) {
        List<String> sentences = FileSystemValidation.check(name, spec).stream()
                .map(Violation::sentence)
                .toList();
        if (!sentences.isEmpty()) {
            throw new StateMeshException(
                    FileSystemErrors.INVALID,
                    sentences.getFirst() + ".",
                    sentences.subList(1, sentences.size()),
                    List.of());
        }
    }
}
