// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;

/** Builds a folder with a Dockerfile by buildah and pushes the image. Certificates go by files, never by arguments. */
public final class DockerfileBuild {
    /**
     * PEM texts for the registry.
     *
     * @param authority whom to trust; null: the platform's own
     */
    public record Credentials(
            @Nullable String authority,
            @Nullable String certificate,
            @Nullable String key) {
        @Override
        public String toString() {
            return "Credentials[…]";
        }
    }

    /**
     * What was built.
     *
     * @param name under which nodes pull it: {@code registry/repository@sha256:…}
     * @param exposedPorts TCP ports that the image says it listens on, lowest first
     * @param warnings what its author should know, though it was built
     */
    public record Built(String name, List<Integer> exposedPorts, List<String> warnings) {}

    private DockerfileBuild() {}

    /** As {@link #build}; gives the image's name alone. */
    public static String push(Path folder, String registry, String repository, Credentials credentials) {
        return build(folder, registry, repository, credentials).name();
    }

    /** By the folder's {@code Dockerfile}, to its last stage. */
    public static Built build(Path folder, String registry, String repository, Credentials credentials) {
        return build(folder, BuildOptions.USUAL, registry, repository, credentials);
    }

    /** Steps of the last build of {@code repository} whose input is the same are not done again: then the image is the same, too. */
    public static Built build(
            Path folder, BuildOptions options, String registry, String repository, Credentials credentials) {
        // a relative name may begin with a dash, and would be taken for an option
        Path source = folder.toAbsolutePath();
        Path dockerfile = source.resolve(options.dockerfile());
        if (!Files.isRegularFile(dockerfile)) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "The Dockerfile '" + options.dockerfile() + "' is no file of '" + folder + "'.",
                    List.of(),
                    List.of("name it relative to that folder"));
        }
        Buildah.require();
        try (WorkFolder work = WorkFolder.create()) {
            Buildah buildah = new Buildah();
            KeptBuilds kept = new KeptBuilds(buildah, repository);
            Path id = work.path().resolve("image-id");
            Buildah.Run build = run(buildah, source, options, id, kept.name());
            BuildHints hints = new BuildHints(source, dockerfile);
            if (!build.problem().isEmpty()) {
                throw Buildah.failed("build", build, hints.afterFailure(buildah));
            }
            String built = Files.readString(id).strip();
            JsonNode config = config(buildah, built);
            kept.renew(build.lines());
            String digest = push(
                    buildah,
                    work.path(),
                    credentials,
                    built,
                    registry + "/" + new ImageReference(repository, "latest"));
            return new Built(
                    registry + "/" + repository + "@" + new Digest(digest),
                    exposedPorts(config),
                    hints.warnings(build.lines(), config));
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.BUILD_FAILED,
                    "The image of '" + folder + "' could not be built.",
                    List.of(String.valueOf(e)),
                    List.of("check that there is room in " + System.getProperty("java.io.tmpdir")),
                    e);
        }
    }

    private static Buildah.Run run(Buildah buildah, Path source, BuildOptions options, Path id, String name)
            throws IOException {
        BuildArguments arguments = BuildArguments.of(options.arguments());
        // the format of Docker has ONBUILD, HEALTHCHECK and SHELL, which that of OCI leaves out
        List<String> command = new ArrayList<>(List.of("build", "--layers", "--format=docker"));
        command.addAll(List.of("--iidfile=" + id, "--tag=" + name, "--file=" + source.resolve(options.dockerfile())));
        if (options.target() != null) {
            command.add("--target=" + options.target());
        }
        command.addAll(arguments.flags());
        command.add(source.toString());
        return buildah.attempt(command, arguments.environment());
    }

    private static String push(Buildah buildah, Path work, Credentials credentials, String image, String target)
            throws IOException {
        Path digest = work.resolve("digest");
        buildah.run(
                "push",
                "--cert-dir",
                certificates(work, credentials).toString(),
                "--digestfile",
                digest.toString(),
                image,
                "docker://" + target);
        return Files.readString(digest).strip();
    }

    /** How the image is run. */
    private static JsonNode config(Buildah buildah, String image) throws IOException {
        String description = String.join("\n", buildah.run("inspect", "--type", "image", image));
        return RegistryExchange.json(description.getBytes(StandardCharsets.UTF_8))
                .at("/OCIv1/config");
    }

    private static List<Integer> exposedPorts(JsonNode config) {
        List<Integer> ports = new ArrayList<>();
        config.path("ExposedPorts").fieldNames().forEachRemaining(port -> {
            if (port.matches("\\d{1,5}(/tcp)?")) {
                ports.add(Integer.valueOf(port.replace("/tcp", "")));
            }
        });
        ports.sort(null);
        return List.copyOf(ports);
    }

    private static Path certificates(Path work, Credentials credentials) throws IOException {
        Path folder = Files.createDirectory(work.resolve("certs"));
        write(folder.resolve("ca.crt"), credentials.authority());
        write(folder.resolve("client.cert"), credentials.certificate());
        write(folder.resolve("client.key"), credentials.key());
        return folder;
    }

    private static void write(Path file, @Nullable String pem) throws IOException {
        if (pem != null) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, pem, StandardCharsets.US_ASCII);
        }
    }
}
