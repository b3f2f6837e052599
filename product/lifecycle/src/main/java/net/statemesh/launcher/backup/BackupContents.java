// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.tower.Operator;

/**
 * Decides which files of a zone's folder a backup holds, and under which names.
 *
 * <p>A validator that starts with its key but without its latest events signs twice, and a restored chain would fork from the original. So no
 * chain data is included, and every key that signs events or transactions is stored below {@link #RECOVERED}, where no process reads it. A
 * restore accepts no other name below {@code chain/}.
 */
final class BackupContents {
    static final String STORE = "master/" + StoreFile.NAME;
    static final String AUTHORITY = "pki/" + ZonePki.ZONE_CA + ".crt";
    static final String RECOVERED = "chain/recovered";
    static final List<String> REQUIRED = List.of("zone.json", STORE, AUTHORITY, "pki/" + ZonePki.ZONE_CA + ".key");

    /** In {@code master/}, the folder in which a backup or a restore keeps unencrypted files while it runs. */
    static final String WORK = ".backup-work";

    /** In {@code master/}, the beginning of the names of folders with a store that a restore has replaced. */
    static final String REPLACED = "replaced-";

    private static final Pattern ALLOWED = Pattern.compile("(zone|edge|chain)\\.json|nodes/[^/]+/tower/node\\.key"
            + "|(pki|master|billing|registry/images|" + RECOVERED + ")/.+");

    /** {@code up} writes the configuration files again. */
    private static final Pattern SKIPPED_IN_MASTER = Pattern.compile(
            "(" + Pattern.quote(StoreFile.NAME) + "|" + REPLACED + ").*|master\\.json|volumes\\.json|kubeconfig");

    private final ZoneFolder folder;
    private final Archive.Entries entries;
    private final Predicate<String> allowed;

    BackupContents(ZoneFolder folder, Archive.Entries entries, Predicate<String> allowed) {
        this.folder = folder;
        this.entries = entries;
        this.allowed = allowed;
    }

    static boolean isAllowed(String name) {
        return ALLOWED.matcher(name).matches() && !name.startsWith(STORE + "-") && isPlain(name);
    }

    /** Returns whether a name stays inside the folder, and has no hidden part. */
    static boolean isPlain(String name) {
        return Stream.of(name.split("/", -1))
                .allMatch(part ->
                        !part.isEmpty() && !part.startsWith(".") && part.chars().allMatch(c -> c > ' ' && c < 0x7f));
    }

    /** A time as part of a file name. */
    static String stamp(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    }

    /** Adds everything but the API store and the images. */
    void addSettingsAndKeys(Instant now) throws IOException {
        for (Path file : List.of(
                folder.zoneJson(),
                folder.root().resolve("edge.json"),
                folder.chainJson(),
                folder.pki(),
                BillingRecord.home(folder),
                folder.root().resolve(RECOVERED))) {
            addTree(file);
        }
        for (Path file : children(folder.master())) {
            if (!SKIPPED_IN_MASTER.matcher(file.getFileName().toString()).matches()) {
                addTree(file);
            }
        }
        addChainKeys(now);
    }

    private void addChainKeys(Instant now) throws IOException {
        String inactive = RECOVERED + "/" + stamp(now) + "/";
        add(inactive + "account.key", folder.accountKey());
        add(inactive + "network.json", folder.network());
        for (Path validator : children(folder.chain())) {
            if (Files.isDirectory(validator)) {
                add(inactive + validator.getFileName() + ".key", validator.resolve("validator.key"));
            }
        }
        for (Path node : children(folder.nodes())) {
            add(
                    inactive + node.getFileName() + "-operator.key",
                    node.resolve("tower").resolve(Operator.OPERATOR_KEY));
            // it only names the node, whose Node object carries its address as a label
            addTree(node.resolve("tower").resolve(Operator.NODE_KEY));
        }
    }

    /** The registry stores a blob before it links to it. Links are therefore read first, so that a concurrent push leaves none without its blob. */
    void addImages() throws IOException {
        Path content = folder.registryImages().resolve("docker/registry/v2");
        addTree(content.resolve("repositories"));
        addTree(content.resolve("blobs"));
    }

    void addTree(Path path) throws IOException {
        if (!path.endsWith("_uploads")) {
            add(folder.root().relativize(path).toString(), path);
            for (Path child : children(path)) {
                addTree(child);
            }
        }
    }

    /** Skips folders, links, drafts of atomic writes, and files that the registry's garbage collection removes meanwhile. */
    private void add(String name, Path file) throws IOException {
        try {
            if (allowed.test(name)
                    && Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
                            .isRegularFile()) {
                entries.add(name, file);
            }
        } catch (NoSuchFileException _) {
            // the zone has no such file
        }
    }

    /** Empty for anything but a folder. Links to folders are followed: an administrator may have moved one to another disk. */
    static List<Path> children(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(path)) {
            return all.sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }
}
