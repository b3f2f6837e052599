// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.files.SharedFlag;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.TypedSize;
import picocli.CommandLine.Option;

/**
 * Mixin for the mounts of an application. {@code --unmount} applies first. A volume, file, secret file or scratch
 * folder then replaces any mount at its path. {@code --shared} replaces only shared mounts: the one at its path, and
 * any of the same file system.
 */
final class MountFlags {
    @Option(
            names = "--volume",
            paramLabel = "NAME:PATH[:SIZE[:CLASS]][:ro]",
            description =
                    "Persistent volume, such as data:/var/lib/postgresql:10Gi. Without a size, mounts an existing volume. With ro, it is read-only. Repeatable.")
    List<String> volumes = new ArrayList<>();

    /** Set by {@code deploy}, whose {@code --file} option takes both mounts and manifests. */
    List<String> files = new ArrayList<>();

    @Option(
            names = "--secret",
            paramLabel = "FILE:PATH[:MODE]|FILE:VARIABLE",
            description =
                    "Store a local file in a Secret, and pass it as a variable or an in-memory file. Without MODE, only root can read the file. Repeatable.")
    List<String> secrets = new ArrayList<>();

    @Option(
            names = "--scratch",
            paramLabel = "PATH:SIZE",
            description = "Temporary folder that is deleted with the replica, such as /cache:1Gi. Repeatable.")
    List<String> scratch = new ArrayList<>();

    @Option(
            names = "--disposable",
            paramLabel = "PATH",
            description =
                    "Give no volume to this VOLUME of the image. It shows the image's files, and changes are lost with the replica. Repeatable.")
    List<String> disposable = new ArrayList<>();

    @Option(
            names = "--unmount",
            paramLabel = "PATH",
            description = "Remove the mount at this path. A volume keeps its data. Repeatable.")
    List<String> unmounted = new ArrayList<>();

    @Option(
            names = "--shared",
            paramLabel = "NAME:PATH[:ro]",
            description = "Mount a file system that all replicas can write at once. It is created if necessary.")
    List<String> shared = new ArrayList<>();

    /** Caches file contents, because a pipe can be read only once. */
    private final Map<String, byte[]> read = new HashMap<>();

    boolean isEmpty() {
        return Stream.of(volumes, files, secrets, scratch, shared, disposable, unmounted)
                .allMatch(List::isEmpty);
    }

    /**
     * Applies the flags, possibly several times per deploy. The deploy library validates the result. {@code store}
     * returns the Secret key that will hold a secret's content.
     */
    ApplicationSpec change(ApplicationSpec spec, Function<byte[], EnvVariable.SecretKey> store) {
        Map<String, Object> byPath = new LinkedHashMap<>();
        spec.volumes().forEach(each -> byPath.put(each.path(), each));
        spec.files().forEach(each -> byPath.put(each.path(), each));
        spec.secrets().forEach(each -> byPath.put(each.path(), each));
        spec.scratch().forEach(each -> byPath.put(each.path(), each));
        spec.shared().forEach(each -> byPath.put(each.path(), each));
        unmounted.forEach(path -> byPath.remove(path.replaceFirst("/$", "")));
        volumes.stream().map(MountFlags::volume).forEach(each -> byPath.put(each.path(), each));
        files.stream().map(this::file).forEach(each -> byPath.put(each.path(), each));
        for (String text : scratch) {
            Matcher parts = parts("--scratch", text, "(/[^:]*?)/?:([^:]+)", "PATH:SIZE, as in /cache:1Gi");
            byPath.put(
                    parts.group(1),
                    new Mounts.Scratch(parts.group(1), TypedSize.of("The size in --scratch", parts.group(2))));
        }
        List<ContainerSpec> containers = new ArrayList<>(spec.containers());
        containers.set(
                0, containers.getFirst().withEnv(secrets(containers.getFirst().env(), byPath, store)));
        return SharedFlag.apply(
                shared,
                spec.toBuilder()
                        .shared(all(byPath, Mounts.Shared.class))
                        .containers(containers)
                        .annotations(annotations(spec))
                        .volumes(all(byPath, Mounts.Volume.class))
                        .files(all(byPath, Mounts.File.class))
                        .secrets(all(byPath, Mounts.Secret.class))
                        .scratch(all(byPath, Mounts.Scratch.class))
                        .build());
    }

    private Map<String, String> annotations(ApplicationSpec spec) {
        List<String> removed =
                unmounted.stream().map(path -> path.replaceFirst("/$", "")).toList();
        String paths = Stream.concat(
                        ImageVolumes.disposable(spec).stream().filter(path -> !removed.contains(path)),
                        disposable.stream()
                                .map(text -> parts(
                                                "--disposable", text, "(/[^,]+?)/?", "an absolute path, as in /var/www")
                                        .group(1)))
                .distinct()
                .collect(Collectors.joining(","));
        Map<String, String> annotations = new LinkedHashMap<>(spec.annotations());
        annotations.compute(ImageVolumes.DISPOSABLE, (_, _) -> paths.isEmpty() ? null : paths);
        return annotations;
    }

    private static Mounts.Volume volume(String text) {
        Matcher parts = parts(
                "--volume",
                text,
                "([a-z0-9-]+):(/[^:]*?)/?(?::([^:]+)(?::([^:]+))??)??(:ro)?",
                "NAME:PATH:SIZE with a name of a-z, 0-9 and -, as in data:/var/lib/postgresql:10Gi; for local files, use --file");
        return new Mounts.Volume(
                parts.group(1),
                parts.group(2),
                parts.group(3) == null ? null : TypedSize.of("The size in --volume", parts.group(3)),
                parts.group(4),
                parts.group(5) != null);
    }

    private Mounts.File file(String text) {
        Matcher parts = parts(
                "--file",
                text,
                "(.+):(/[^:]*)(?::(0?[0-7]{3}))?(:live)?",
                "FILE:PATH[:MODE][:live], as in nginx.conf:/etc/nginx/nginx.conf");
        byte[] bytes = read("--file '" + parts.group(1) + "'", parts.group(1));
        String content = new String(bytes, StandardCharsets.UTF_8);
        boolean isText = Arrays.equals(bytes, content.getBytes(StandardCharsets.UTF_8))
                && content.chars().noneMatch(c -> Character.isISOControl(c) && "\t\r\n".indexOf(c) < 0);
        String path = parts.group(2)
                + (parts.group(2).endsWith("/") ? Path.of(parts.group(1)).getFileName() : "");
        return new Mounts.File(
                path,
                isText ? content : null,
                isText ? null : Base64.getEncoder().encodeToString(bytes),
                parts.group(3),
                parts.group(4) != null);
    }

    /** Applies {@code --secret}. Errors never quote the FILE part, which may be the secret itself. */
    private List<EnvVariable> secrets(
            List<EnvVariable> before, Map<String, Object> byPath, Function<byte[], EnvVariable.SecretKey> store) {
        Map<String, EnvVariable> variables = new LinkedHashMap<>();
        before.forEach(each -> variables.put(each.name(), each));
        for (String text : secrets) {
            Matcher parts = Pattern.compile("(.+):(?:(/[^:]*)(?::(0?[0-7]{3}))?|([A-Za-z_]\\w*))")
                    .matcher(text);
            if (!parts.matches()) {
                throw usage(
                        "--secret takes FILE:PATH or FILE:VARIABLE, as in password.txt:POSTGRES_PASSWORD; never the secret itself, which others could see.");
            }
            String path = parts.group(2);
            byte[] bytes = read("The file of --secret number " + (secrets.indexOf(text) + 1), parts.group(1));
            if (path != null) {
                byPath.put(path, new Mounts.Secret(path, store.apply(bytes), parts.group(3)));
            } else {
                variables.put(
                        parts.group(4),
                        new EnvVariable(parts.group(4), null, store.apply(asVariable(parts.group(4), bytes))));
            }
        }
        return List.copyOf(variables.values());
    }

    /** Strips the byte order mark and trailing line breaks that editors add. */
    private static byte[] asVariable(String name, byte[] bytes) {
        boolean isWide = bytes.length > 1 && (bytes[0] & 0xfe) == 0xfe;
        String text = new String(bytes, isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        if (text.contains("\uFFFD") || text.contains("\0")) {
            throw usage("The file of --secret for " + name
                    + " is not UTF-8 text: save it as UTF-8, or mount it at a path.");
        }
        return text.replaceAll("^\uFEFF|[\r\n]+\\z", "").getBytes(StandardCharsets.UTF_8);
    }

    private byte[] read(String what, String file) {
        return read.computeIfAbsent(file, _ -> {
            try (InputStream in = Files.newInputStream(Path.of(file))) {
                byte[] bytes = in.readNBytes(Mounts.MAX_FILES_BYTES + 1);
                if (bytes.length > Mounts.MAX_FILES_BYTES) {
                    throw usage(what + " has more than " + Sizes.binary(Mounts.MAX_FILES_BYTES)
                            + ": put it into the image, or onto a volume.");
                }
                return bytes;
            } catch (IOException e) {
                throw usage(what
                        + (e instanceof NoSuchFileException ? " does not exist." : " is a folder, or cannot be read."));
            }
        });
    }

    private static <T> List<T> all(Map<String, Object> byPath, Class<T> kind) {
        return byPath.values().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static Matcher parts(String option, String text, String form, String accepted) {
        Matcher parts = Pattern.compile(form).matcher(text);
        if (!parts.matches()) {
            throw usage(option + " is '" + text + "': the accepted value is " + accepted + ".");
        }
        return parts;
    }

    private static StateMeshException usage(String sentence) {
        return new StateMeshException(CliErrors.USAGE, sentence, "statemesh apps deploy --help");
    }
}
