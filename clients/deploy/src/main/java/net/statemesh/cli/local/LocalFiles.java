// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Environment;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.FileTree;
import net.statemesh.cli.deploy.DeployFiles;
import net.statemesh.cli.manifest.Manifests;

/**
 * The files given with {@code -f}. They are read once, because a pipe cannot be read again.
 *
 * @param texts the contents by file name, in the given order
 * @param folder the base of a compose file's relative paths
 * @param envFiles absolute paths of the files that replace {@code .env}
 */
public record LocalFiles(
        Map<String, String> texts, Path folder, List<String> notes, List<Path> envFiles, Environment environment)
        implements DeployFiles {
    /** Large enough for rendered Helm charts with their CRDs. */
    private static final int MAX_BYTES = 16 << 20;

    private static final int MAX_FILES = 1000;

    public static LocalFiles read(List<Path> given, List<Path> envFiles, Environment environment) {
        List<Path> files = given.stream()
                .flatMap(path -> Files.isDirectory(path) ? inFolder(path).stream() : Stream.of(path))
                .toList();
        Map<String, String> texts = new LinkedHashMap<>();
        files.forEach(file -> texts.put(Manifests.source(file), Manifests.text(file, environment.in(), MAX_BYTES)));
        Path first = files.getFirst();
        Path folder = Files.isRegularFile(first) && !first.startsWith("/dev")
                ? first.toAbsolutePath().resolveSibling("")
                : Path.of("").toAbsolutePath();
        List<String> notes = given.size() == 1
                        && ComposeProject.FILE_NAMES.contains(
                                String.valueOf(given.getFirst().getFileName()))
                ? firstExisting(folder, ComposeProject.OVERRIDE_NAMES).stream()
                        .map(override -> override.getFileName()
                                + " is not read, as with Compose's own -f → name it in a second -f, or name the folder")
                        .toList()
                : List.of();
        return new LocalFiles(texts, folder.normalize(), notes, envFiles, environment);
    }

    @Override
    public ComposeProject compose() {
        return ComposeProject.read(
                new ComposeProject.Input(texts, folder, envFiles, environment.variables(), environment.home()),
                new DiskTree());
    }

    @Override
    public BuiltImage build(Build build, BiFunction<BuildSource, BuildSettings, BuiltImage> builder) {
        Function<Build, BuiltImage> ofFolder =
                ready -> builder.apply(LocalFolder.of(ready.context()), DeployFiles.settings(ready));
        return build.layer() == null ? ofFolder.apply(build) : FileLayer.build(build.layer(), ofFolder);
    }

    @Override
    public String toString() {
        return texts.keySet().toString();
    }

    /** Returns the folder's compose files, or else its manifests, as kubectl would read them. */
    private static List<Path> inFolder(Path folder) {
        Optional<Path> compose = firstExisting(folder, ComposeProject.FILE_NAMES);
        if (compose.isPresent()) {
            return Stream.concat(compose.stream(), firstExisting(folder, ComposeProject.OVERRIDE_NAMES).stream())
                    .toList();
        }
        if (Files.exists(folder.resolve("Chart.yaml"))) {
            throw unusable(folder, "is a Helm chart", "helm template NAME " + folder + " | statemesh deploy -f -");
        }
        if (firstExisting(folder, List.of("kustomization.yaml", "kustomization.yml", "Kustomization"))
                .isPresent()) {
            throw unusable(folder, "is for Kustomize", "kubectl kustomize " + folder + " | statemesh deploy -f -");
        }
        List<String> names = new DiskTree().at(folder) instanceof FileTree.Folder listed ? listed.names() : List.of();
        List<Path> manifests = names.stream()
                .filter(name -> name.matches("[^.].*\\.(ya?ml|json)"))
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .toList();
        if (manifests.isEmpty() || manifests.size() > MAX_FILES) {
            throw unusable(
                    folder,
                    "has " + manifests.size() + " manifests: give a compose.yaml, or 1 to " + MAX_FILES
                            + " files *.yaml, *.yml and *.json",
                    "pass each subfolder with its own -f");
        }
        return manifests;
    }

    private static Optional<Path> firstExisting(Path folder, List<String> names) {
        return names.stream().map(folder::resolve).filter(Files::exists).findFirst();
    }

    private static StateMeshException unusable(Path folder, String what, String next) {
        return new StateMeshException(CliErrors.MANIFEST, "'" + folder + "' " + what + ".", next);
    }
}
