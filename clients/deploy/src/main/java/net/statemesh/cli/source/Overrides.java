// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;

/**
 * The user's build settings. A null value is detected from the sources. The constructor checks the form of the images,
 * the start command and the pages folder. {@link Recognition} checks that the settings fit the project.
 *
 * @param dockerfile relative to the source folder
 * @param pages the folder into which the build writes a static site
 * @param arguments the names of the build arguments
 */
public record Overrides(
        @Nullable SourceKind kind,
        @Nullable String dockerfile,
        @Nullable String start,
        @Nullable String build,
        @Nullable String baseImage,
        @Nullable String buildImage,
        @Nullable String pages,
        @Nullable Integer port,
        List<String> arguments) {
    private static final String IMAGE = "\\w[\\w.:/@\\[\\]-]*";
    private static final String COMMAND = "(?s)[^\\x00]*\\S[^\\x00]*";

    public Overrides {
        require("--base-image", baseImage, IMAGE, "the name of an image, such as registry.example/node:24");
        require("--build-image", buildImage, IMAGE, "the name of an image, such as registry.example/node:24");
        require("--pages", pages, "(?!(.*/)?\\.\\.(/|$))[\\w.][\\w./-]*", "a folder inside the project, such as dist");
        require("--start-command", start, COMMAND, "a command");
        if (start != null && pages != null) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--pages and --start-command are mutually exclusive: a static site has a built-in server.",
                    "leave one of them out");
        }
    }

    /** Whether a setting is present that only a language build uses. */
    boolean concernsRecipe() {
        return Stream.of(start, build, baseImage, buildImage, pages).anyMatch(Objects::nonNull);
    }

    private static void require(String flag, @Nullable String value, String regex, String accepted) {
        if (value != null && !value.matches(regex)) {
            throw new StateMeshException(
                    CliErrors.USAGE, flag + " is '" + value + "': the accepted value is " + accepted + ".");
        }
    }
}
