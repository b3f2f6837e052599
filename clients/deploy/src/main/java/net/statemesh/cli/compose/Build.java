// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.images.BuildOptions;
import org.jspecify.annotations.Nullable;

/**
 * How the image of a service is built.
 *
 * @param context an absolute folder
 * @param layer files to add to an existing image, in place of the context and its Dockerfile
 */
public record Build(
        Path context, BuildOptions options, @Nullable Layer layer) {
    /**
     * Bind mounts that are too large for an application's {@code files}.
     *
     * @param mounts local files and folders, by their paths in the container
     */
    public record Layer(String image, Map<String, Path> mounts) {}

    public Build(Path context, BuildOptions options) {
        this(context, options, null);
    }

    /** Returns the service's own build, or that of another service with the same image name. */
    static Optional<Build> of(ComposeProject project, Value service) {
        String image = service.get("image").text();
        return Stream.concat(
                        Stream.of(service),
                        project.get("services").fields().values().stream()
                                .filter(other -> !image.isEmpty()
                                        && other.get("image").text().equals(image)))
                .map(each -> each.get("build"))
                .filter(Value::isGiven)
                .findFirst()
                .map(build -> read(project.files(), build));
    }

    private static Build read(ProjectFiles files, Value build) {
        Value written = build.get("context").or(build.part("."));
        Path context = files.path(written);
        Path dockerfile = files.path(Value.text(
                new Place("", 0, "", context), build.get("dockerfile").textOr("Dockerfile")));
        if (written.text().contains("://") || written.text().startsWith("git@")) {
            files.findings()
                    .stop(
                            written,
                            "remote build contexts are not supported",
                            "clone the repository, and use its folder");
        } else if (!build.get("dockerfile_inline").isGiven()) {
            files.file(dockerfile, build.place());
        }
        Map<String, String> arguments = new HashMap<>();
        build.get("args").fields().forEach((name, value) -> {
            if (!name.matches("[A-Za-z_][A-Za-z0-9_.-]*")) {
                files.findings().stop(value, "this is not a valid build argument name", "write NAME=value");
            } else if (value.isGiven()) {
                arguments.put(name, value.text());
            }
        });
        String target = build.get("target").text();
        return new Build(context, new BuildOptions(dockerfile, target.isEmpty() ? null : target, arguments));
    }
}
