// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import net.statemesh.builder.dockerfile.Instruction;
import net.statemesh.builder.dockerfile.Words;
import net.statemesh.builder.rootfs.Account;
import net.statemesh.builder.rootfs.Copier;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.images.Digest;
import net.statemesh.machine.BoundedHttpClient;

/** Carries out one COPY or ADD. */
final class CopyStep {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);

    private final Words words;
    private final Instruction instruction;
    private final RootFolder root;
    private final Workspace workspace;
    private final Copier copier;
    private final String destination;
    private final List<String> origins;

    CopyStep(Words words, ImageConfig config, RootFolder root, Workspace workspace) throws IOException {
        this.words = words;
        this.instruction = words.instruction();
        this.root = root;
        this.workspace = workspace;
        List<String> all = words.all();
        if (all.size() < 2) {
            throw instruction.error("needs a source and a destination", "for example: COPY . /app");
        }
        Optional<String> owner = words.flag("chown");
        copier = new Copier(
                root,
                owner.isEmpty() ? null : Account.owner(owner.get(), root),
                words.flag("chmod").map(this::octal).orElse(null));
        origins = all.subList(0, all.size() - 1);
        destination = config.absolute(all.getLast());
    }

    void run(Sources sources) throws IOException {
        Iterator<Instruction.HereDocument> documents = instruction.documents().iterator();
        boolean isAdd = instruction.keyword().equals("ADD");
        for (String origin : origins) {
            if (origin.startsWith("<<") && documents.hasNext()) {
                Instruction.HereDocument document = documents.next();
                copyMade(Files.writeString(workspace.newPlace(), words.expand(document)), document.name(), "rw-r--r--");
            } else if (isAdd && origin.matches("git@.*|(git|ssh)://.*|https?://.*\\.git(#.*)?")) {
                throw instruction.error(
                        "adds a Git repository, which a build in the zone does not support", "use RUN git clone");
            } else if (isAdd && origin.matches("https?://.*")) {
                download(origin);
            } else {
                RootFolder source = sources.named(words.flag("from").orElse(""));
                String place = words.flag("from")
                        .map(from -> "'" + from + "'")
                        .orElse("the build context, which is the deployed folder without its ignored files");
                List<String> names = Copier.matches(source, place, origin);
                for (String name : names) {
                    Path file = source.resolve(name);
                    if (!(isAdd && Files.isRegularFile(file) && Unpacker.archive(file, copier, destination))) {
                        copier.copy(
                                source, file, Files.isDirectory(file) ? destination : placeOf(name, names.size() > 1));
                    }
                }
            }
        }
    }

    private String placeOf(String name, boolean isOneOfMany) throws IOException {
        return isOneOfMany
                        || origins.size() > 1
                        || destination.matches(".*/\\.?")
                        || Files.isDirectory(root.resolve(destination))
                ? destination + "/" + name.substring(name.lastIndexOf('/') + 1)
                : destination;
    }

    private void copyMade(Path file, String name, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
        copier.copy(new RootFolder(workspace.layers()), file, placeOf(name, false));
        Files.delete(file);
    }

    private void download(String url) throws IOException {
        Path file = workspace.newPlace();
        try (BoundedHttpClient http = new BoundedHttpClient(
                options -> options.followRedirects(HttpClient.Redirect.NORMAL).connectTimeout(CONNECT_TIMEOUT))) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                    .timeout(RESPONSE_TIMEOUT)
                    .build();
            int status =
                    http.streaming().send(request, BodyHandlers.ofFile(file)).statusCode();
            if (status != 200) {
                throw new IOException("the server responded with status " + status);
            }
            verify(file);
            copyMade(file, request.uri().getPath().replaceFirst("^/?$", "download"), "rw-------");
        } catch (IllegalArgumentException e) {
            throw new IOException("its URL is not valid", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    private void verify(Path file) throws IOException {
        Optional<String> expected = words.flag("checksum");
        if (expected.isPresent()) {
            MessageDigest sha256 = Digest.sha256();
            Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
            Digest actual = Digest.finish(sha256);
            if (!actual.value().equals(expected.get())) {
                throw new IOException("the download has the checksum " + actual);
            }
        }
    }

    private int octal(String text) {
        if (!text.matches("0?[0-7]{1,4}")) {
            throw instruction.error("has --chmod=" + text + ", which is not an octal mode", "for example: --chmod=755");
        }
        return Integer.parseInt(text, 8);
    }
}
