// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpecBuilder;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Mounts;
import net.statemesh.cli.application.Credentials;

/**
 * Translates a service's volumes, bind mounts, tmpfs, secrets and configs into the mounts of an application. Call
 * {@link #addTo} once per instance. Mistakes become findings. {@link SharedVolumes} checks conflicts between services,
 * and {@link Translation} validates the finished spec.
 */
final class ServiceMounts {
    static final String SECRETS = "/run/secrets/";

    private static final long DEFAULT_VOLUME_BYTES = 10L << 30;
    private static final long DEFAULT_SCRATCH_BYTES = 1L << 30;
    private static final Pattern TMPFS_SIZE = Pattern.compile("[:,]size=([^,]*)");

    /**
     * Dependency and build folders. An anonymous volume at one only keeps a source mount from hiding the image's files.
     */
    private static final Pattern DEPENDENCIES = Pattern.compile(
            ".*/(node_modules|vendor|\\.?venv|__pycache__|target|dist|build|obj|bin|deps|_build|\\.(next|nuxt|angular|svelte-kit|bundle|gradle))");

    private final ComposeProject project;
    private final Value service;
    private final Findings findings;
    private final Amounts amounts;
    private final Secrecy secrecy;
    private final SharedVolumes sharing;
    private final Function<byte[], EnvVariable.SecretKey> keeper;
    private final Map<String, Path> layer = new TreeMap<>();
    private final Map<Value, Path> dataFolders = new LinkedHashMap<>();
    private final List<Mounts.Volume> volumes = new ArrayList<>();
    private final List<Mounts.Shared> shared = new ArrayList<>();
    private final List<Mounts.Scratch> scratch = new ArrayList<>();
    private final Map<String, Mounts.File> files = new LinkedHashMap<>();
    private final Map<String, Mounts.Secret> secrets = new LinkedHashMap<>();

    ServiceMounts(
            ComposeProject project,
            Value service,
            Secrecy secrecy,
            SharedVolumes sharing,
            Function<byte[], EnvVariable.SecretKey> keeper) {
        this.sharing = sharing;
        this.project = project;
        this.service = service;
        this.findings = project.findings();
        this.amounts = new Amounts(findings);
        this.secrecy = secrecy;
        this.keeper = keeper;
    }

    /** Returns the container path of a secret or config. */
    static String target(Value reference, String folder) {
        String target = reference.get("target").or(reference.get("source")).text();
        return target.startsWith("/") ? target : folder + target;
    }

    /** After {@link #addTo}: the bind mounts that have to be added to the image, by their paths in the container. */
    Map<String, Path> layer() {
        return layer;
    }

    /** After {@link #addTo}: the bind mounts that became volumes, with their local folders. */
    Map<Value, Path> dataFolders() {
        return dataFolders;
    }

    void addTo(ApplicationSpecBuilder spec) {
        // Sort by target, so that a file mounted into a mounted folder replaces the folder's own.
        service.get("volumes").items().stream()
                .sorted(Comparator.comparing(mount -> mount.get("target").text()))
                .forEach(this::mount);
        for (Value tmpfs : service.get("tmpfs").items()) {
            Matcher size = TMPFS_SIZE.matcher(tmpfs.text());
            tmpfs(
                    tmpfs,
                    tmpfs.text().split(":", 2)[0],
                    size.find() ? tmpfs.part(size.group(1)) : Value.nothing(tmpfs.place()));
        }
        service.get("secrets").items().forEach(reference -> given(reference, "secret", SECRETS));
        service.get("configs").items().forEach(reference -> given(reference, "config", "/"));
        spec.volumes(volumes)
                .shared(shared)
                .scratch(scratch)
                .files(List.copyOf(files.values()))
                .secrets(List.copyOf(secrets.values()));
    }

    private void mount(Value mount) {
        String target = mount.get("target").text();
        if (!target.startsWith("/")) {
            findings.refuse(mount.get("target"), "an absolute path in the container");
            return;
        }
        switch (mount.get("type").text()) {
            case "volume" -> volume(mount, target);
            case "tmpfs" -> tmpfs(mount, target, mount.get("tmpfs", "size"));
            case "bind" -> bind(new BindMount(project.files(), mount), target);
            default -> findings.refuse(mount.get("type"), "the type volume, bind or tmpfs");
        }
    }

    private void volume(Value mount, String target) {
        if (!mount.get("source").isGiven()) {
            anonymous(mount, target);
            return;
        }
        declared(mount, "volume").ifPresent(volume -> {
            String name = mount.get("source").text();
            if (sharing.isFileSystem(name)) {
                fileSystem(mount, volume, target);
                return;
            }
            boolean readOnly = mount.get("read_only").isTrue();
            if (isExternal(volume)) {
                volumes.add(new Mounts.Volume(Names.label(outerName(volume, name)), target, null, null, readOnly));
                return;
            }
            Value own = volume.get("x-statemesh");
            if (!own.get("size").isGiven()) {
                findings.note(
                        volume,
                        "the volume has 10 GiB, and starts without the image's files",
                        "for another size: x-statemesh: {size: 50g}");
            }
            Quantity size = Quantities.ofBytes(amounts.bytes(own.get("size")).orElse(DEFAULT_VOLUME_BYTES));
            volumes.add(new Mounts.Volume(
                    Names.label(name),
                    target,
                    size,
                    own.get("class").isGiven() ? own.get("class").text() : null,
                    readOnly));
        });
    }

    private void fileSystem(Value mount, Value volume, String target) {
        String key = mount.get("source").text();
        String name = isExternal(volume) ? Names.label(outerName(volume, key)) : sharing.fileSystemOf(key);
        Value own = volume.get("x-statemesh");
        if (own.get("size").isGiven() || own.get("class").isGiven()) {
            findings.note(
                    own,
                    "'size' and 'class' are ignored for a shared volume",
                    "to set a quota: statemesh files update " + name + " --size SIZE");
        }
        findings.note(
                volume, "it is the shared file system '" + name + "', which starts without the image's files", "");
        shared.add(new Mounts.Shared(name, target, mount.get("read_only").isTrue()));
    }

    private void anonymous(Value mount, String target) {
        if (DEPENDENCIES.matcher(target).matches()) {
            findings.note(
                    mount,
                    "this anonymous volume is ignored, so that the container sees the image's files there",
                    "give it a name if it holds data");
            return;
        }
        findings.note(
                mount,
                "this anonymous volume becomes a persistent volume of 10 GiB, which starts without the image's files",
                "");
        addVolume(Names.volume(target), mount);
    }

    private void addVolume(String name, Value mount) {
        volumes.add(new Mounts.Volume(
                name,
                mount.get("target").text(),
                Quantities.ofBytes(DEFAULT_VOLUME_BYTES),
                null,
                mount.get("read_only").isTrue()));
    }

    private void tmpfs(Value written, String target, Value size) {
        findings.note(written, "this is a temporary folder on the node's disk, not in memory", "");
        scratch.add(new Mounts.Scratch(
                target, Quantities.ofBytes(amounts.bytes(size).orElse(DEFAULT_SCRATCH_BYTES))));
    }

    private void bind(BindMount bind, String target) {
        switch (bind.use()) {
            case BindMount.Nothing _ -> {}
            case BindMount.Empty _ ->
                scratch.add(new Mounts.Scratch(target, Quantities.ofBytes(DEFAULT_SCRATCH_BYTES)));
            case BindMount.Data(String name, Path source) -> {
                addVolume(name, bind.mount());
                dataFolders.put(bind.mount(), source);
            }
            case BindMount.Copies copies -> {
                if (fitIntoSpec(copies)) {
                    copy(bind, target, copies.files());
                } else {
                    addToImage(bind.mount(), target, copies);
                }
            }
        }
    }

    private boolean fitIntoSpec(BindMount.Copies copies) {
        if (files.size() + copies.files().size() > Mounts.MAX_OF_A_KIND) {
            return false;
        }
        long added = copies.files().values().stream()
                .map(project.files().tree()::at)
                .mapToLong(entry -> entry instanceof FileTree.File file
                        ? file.content().length
                        : entry instanceof FileTree.Large large ? large.sizeBytes() : 0)
                .sum();
        return added
                        + files.values().stream()
                                .mapToLong(file -> file.bytes().length)
                                .sum()
                <= Mounts.MAX_FILES_BYTES;
    }

    private void copy(BindMount bind, String target, Map<String, Path> copied) {
        if (!bind.isReadOnly()) {
            findings.note(
                    bind.mount(), "the container gets a read-only copy, which the next deploy updates", "add :ro");
        }
        if (!copied.containsKey(target)) {
            // As under Compose, the folder hides the image's files at that path.
            scratch.add(new Mounts.Scratch(target, Quantities.ofBytes(DEFAULT_SCRATCH_BYTES)));
        }
        copied.forEach((path, source) -> project.files()
                .file(source, bind.mount().place())
                .ifPresent(file ->
                        file(path, file.content(), file.executable() ? "0755" : "0644", secrecy.coversFile(source))));
    }

    /**
     * Adds a large bind mount to the image if that is safe. Secrets must stay out of images, and a mount above the
     * target would hide the files.
     */
    private void addToImage(Value mount, String target, BindMount.Copies copies) {
        String tooLarge = "the service's mounts have more than " + Mounts.MAX_OF_A_KIND + " files or "
                + (Mounts.MAX_FILES_BYTES >> 10) + " KiB";
        Optional<Path> secret =
                copies.files().values().stream().filter(this::isSecret).findFirst();
        boolean hidden = Stream.of(
                        volumes.stream().map(Mounts.Volume::path),
                        shared.stream().map(Mounts.Shared::path),
                        scratch.stream().map(Mounts.Scratch::path))
                .flatMap(paths -> paths)
                .anyMatch(above -> target.startsWith(above + "/"));
        if (secret.isPresent()) {
            findings.stop(
                    mount,
                    tooLarge + ", and '" + project.files().name(secret.get())
                            + "' is too sensitive to be added to an image",
                    "move that file out of the folder, and pass it under 'secrets'");
        } else if (hidden || Build.of(project, service).isPresent()) {
            findings.stop(mount, tooLarge, "COPY them into the image with a Dockerfile, and remove the mount");
        } else if (!mount.get("read_only").isTrue() && target.matches("(?i).*\\.(db|sqlite3?)")) {
            findings.stop(
                    mount,
                    "this is a writable database file, and changes to a copy would be lost",
                    "mount its folder as a named volume");
        } else {
            findings.note(
                    mount,
                    tooLarge + ", so this one is added to the image. Changes made in the container are not kept",
                    "");
            layer.put(target, copies.source());
        }
    }

    private boolean isSecret(Path source) {
        return secrecy.coversFile(source)
                || (project.files().tree().at(source) instanceof FileTree.File file
                        && Secrecy.hasCredential(new String(file.content(), StandardCharsets.UTF_8)));
    }

    private void given(Value reference, String kind, String folder) {
        declared(reference, kind).ifPresent(source -> {
            String path = target(reference, folder);
            String mode = mode(reference);
            if (isExternal(source)) {
                String name =
                        Names.label(outerName(source, reference.get("source").text()));
                findings.note(source, "it is the key 'value' of the project's Secret '" + name + "'", "");
                secrets.put(path, new Mounts.Secret(path, new EnvVariable.SecretKey(name, "value"), mode));
                return;
            }
            boolean confidential = kind.equals("secret")
                    || secrecy.covers(source.get("content"))
                    || secrecy.coversName(source.get("environment").text());
            content(source).ifPresent(content -> file(path, content, mode, confidential));
        });
    }

    /** Returns the file mode. Root owns all such files, so a file meant for another owner is made world-readable. */
    private String mode(Value reference) {
        String mode = amounts.mode(reference.get("mode")).orElse("0444");
        if (reference.get("uid").textOr("0").equals("0")
                && reference.get("gid").textOr("0").equals("0")) {
            return mode;
        }
        findings.note(
                reference, "the owner is ignored: root owns the file, and every user in the container can read it", "");
        return "0" + Integer.toOctalString(Integer.parseInt(mode, 8) | 0b100_100_100);
    }

    private Optional<byte[]> content(Value source) {
        Value file = source.get("file");
        Value variable = source.get("environment");
        if (Stream.of(file, variable, source.get("content"))
                        .filter(Value::isGiven)
                        .count()
                != 1) {
            findings.stop(source, "it needs exactly one source", "write 'file' or 'environment'");
            return Optional.empty();
        }
        if (file.isGiven()) {
            return project.files()
                    .file(project.files().path(file), file.place())
                    .map(FileTree.File::content);
        }
        Value text = variable.isGiven() ? project.variables().get(variable.text()) : source.get("content");
        if (text == null) {
            findings.stop(
                    variable, "the variable " + variable.text() + " is not set", "set it in .env or in the shell");
            return Optional.empty();
        }
        return Optional.of(text.text().getBytes(StandardCharsets.UTF_8));
    }

    private void file(String path, byte[] content, String mode, boolean confidential) {
        findings.count(service.place(), content.length);
        String text = new String(content, StandardCharsets.UTF_8);
        files.remove(path);
        secrets.remove(path);
        if (confidential || Credentials.hasPassword(text)) {
            secrets.put(path, new Mounts.Secret(path, keeper.apply(content), mode));
        } else if (Arrays.equals(content, text.getBytes(StandardCharsets.UTF_8))
                && text.matches("[\\t\\r\\n\\P{C}]*")) {
            files.put(path, new Mounts.File(path, text, null, mode, false));
        } else {
            files.put(path, new Mounts.File(path, null, Base64.getEncoder().encodeToString(content), mode, false));
        }
    }

    private Optional<Value> declared(Value reference, String kind) {
        Map<String, Value> all = project.get(kind + "s").fields();
        String name = reference.get("source").text();
        Optional<Value> found = Optional.ofNullable(all.get(name));
        found.ifPresentOrElse(
                each -> Unsupported.check(each, kind + "s.*", findings),
                () -> findings.unknown(reference, kind, name, all.keySet()));
        return found;
    }

    static boolean isExternal(Value declared) {
        return declared.get("external").isTrue() || declared.get("external").kind() == Value.Kind.MAP;
    }

    private static String outerName(Value declared, String key) {
        return declared.get("name").or(declared.get("external", "name")).textOr(key);
    }
}
