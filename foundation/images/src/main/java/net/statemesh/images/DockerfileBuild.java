// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import org.jspecify.annotations.Nullable;

/** Builds a folder's Dockerfile with buildah on this machine, and pushes the image. Calls block until the push ends. */
public final class DockerfileBuild {
    /**
     * Credentials for the registry. Certificates and the key are in PEM.
     *
     * @param authority a CA to trust in addition to those of the platform
     * @param apiToken a token of the zone's API; give it only to a registry that
     *     {@linkplain Registry#acceptsApiTokens accepts} it
     */
    public record Credentials(
            @Nullable String authority,
            @Nullable String certificate,
            @Nullable String key,
            @Nullable String apiToken) {
        /** For a caller without a token. */
        public Credentials(@Nullable String authority, @Nullable String certificate, @Nullable String key) {
            this(authority, certificate, key, null);
        }

        @Override
        public String toString() {
            return "Credentials[…]";
        }
    }

    /**
     * The result of a build.
     *
     * @param name the reference that nodes pull: {@code registry/repository@sha256:…}
     * @param exposedPorts the declared TCP ports, in ascending order
     * @param warnings advice for the image's author
     * @param volumes paths that the image declares with {@code VOLUME}
     */
    public record Built(String name, List<Integer> exposedPorts, List<String> warnings, List<String> volumes) {
        /** An image that declares no volumes. */
        public Built(String name, List<Integer> exposedPorts, List<String> warnings) {
            this(name, exposedPorts, warnings, List.of());
        }

        /** Reads the ports and volumes from the field {@code config} of the image's configuration. */
        public static Built of(String name, JsonNode config, List<String> warnings) {
            List<Integer> ports = config.path("ExposedPorts")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(port -> port.matches("\\d{1,5}(/tcp)?"))
                    .map(port -> Integer.valueOf(port.replace("/tcp", "")))
                    .sorted()
                    .toList();
            return new Built(
                    name,
                    ports,
                    warnings,
                    config.path("Volumes")
                            .propertyStream()
                            .map(Map.Entry::getKey)
                            .toList());
        }
    }

    private DockerfileBuild() {}

    /** Throws if buildah is not installed. */
    public static void requireBuildah() {
        Buildah.require();
    }

    /** Like {@link #build}, but returns only the image's name. */
    public static String push(Path folder, String registry, String repository, Credentials credentials) {
        return build(folder, registry, repository, credentials).name();
    }

    /** Builds the last stage of the folder's {@code Dockerfile}. */
    public static Built build(Path folder, String registry, String repository, Credentials credentials) {
        return build(folder, BuildOptions.USUAL, registry, repository, credentials);
    }

    /**
     * Builds and pushes the image. It reuses unchanged steps from the last build of {@code repository}, so equal inputs
     * give the same image while that build is cached.
     */
    public static Built build(
            Path folder, BuildOptions options, String registry, String repository, Credentials credentials) {
        Path source = folder.toAbsolutePath();
        Path dockerfile = source.resolve(options.dockerfile());
        if (!Files.isRegularFile(dockerfile)) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "The Dockerfile '" + options.dockerfile() + "' is not a file in '" + folder + "'.",
                    "name it relative to that folder");
        }
        Buildah.require();
        return inWorkFolder(
                folder,
                work -> LocalImage.build(source, options, List.of(), repository, work, BuildHints::afterFailure)
                        .push(work, registry, credentials));
    }

    /** A task that needs a temporary folder. */
    interface Work<T> {
        T in(Path work) throws IOException;
    }

    static <T> T inWorkFolder(Path source, Work<T> work) {
        try (WorkFolder folder = WorkFolder.create()) {
            return work.in(folder.path());
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.BUILD_FAILED,
                    "The image of '" + source + "' could not be built.",
                    List.of(String.valueOf(e)),
                    List.of("check that there is free space in " + System.getProperty("java.io.tmpdir")),
                    e);
        }
    }
}
