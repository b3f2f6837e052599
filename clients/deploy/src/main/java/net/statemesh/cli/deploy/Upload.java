// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.io.CharConversionException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuildSource;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.LayerRecipe;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.compose.Build;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.FileTree;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.source.SourceKind;
import net.statemesh.cli.yaml.Encodings;

/**
 * Files and variables that a user has sent to a server. They are all that a compose file or a build can see: a path
 * outside of them does not exist, and a variable that is not among them is not set. The constructor validates the paths
 * and the total size, but not the contents, which it does not copy.
 */
public final class Upload {
    public static final int MAX_FILES = 10_000;
    public static final long MAX_BYTES = 64 << 20;

    private static final long MAX_EXPANDED_CHARS = 2 << 20;
    private static final int MAX_PATH_CHARS = 1024;
    private static final Pattern PART = Pattern.compile("(?!\\.\\.?$)[^\\p{Cc}\\\\]+");

    private final UploadTree tree;
    private final Map<String, String> variables;

    /**
     * @param files contents by relative path, with slashes
     * @param executable the paths of those files that are executable
     * @param variables what {@code ${NAME}} stands for in a compose file
     */
    public Upload(Map<String, byte[]> files, Set<String> executable, Map<String, String> variables) {
        long sizeBytes =
                files.values().stream().mapToLong(content -> content.length).sum();
        if (files.size() > MAX_FILES || sizeBytes > MAX_BYTES) {
            throw invalid(
                    "The upload has " + files.size() + " files with " + (sizeBytes >> 20) + " MiB, and at most "
                            + MAX_FILES + " files with " + (MAX_BYTES >> 20) + " MiB are accepted.",
                    "deploy it from Git, or with the CLI");
        }
        files.keySet().forEach(Upload::checkPath);
        this.tree = new UploadTree(files, executable);
        this.variables = Map.copyOf(variables);
    }

    /** All files, as source code to build. */
    public BuildSource folder() {
        return new Folder("upload", () -> tree.entries(UploadTree.ROOT, SourceArchive.FOLDER), List.of());
    }

    /** Selects manifests, or compose files of which each applies on top of those before it. */
    public DeployFiles files(List<String> names) {
        if (names.isEmpty()) {
            throw invalid("No file is named to deploy.", "name a compose file or a manifest");
        }
        Map<String, String> texts = new LinkedHashMap<>();
        names.forEach(name -> texts.put(name, text(name)));
        return new Described(
                texts,
                Objects.requireNonNull(UploadTree.ROOT.resolve(names.getFirst()).getParent()));
    }

    private String text(String name) {
        checkPath(name);
        if (!(tree.at(UploadTree.ROOT.resolve(name)) instanceof FileTree.File file)) {
            throw invalid("The upload has no file '" + name + "' of at most 1 MiB.", "name one of the uploaded files");
        }
        try {
            return Encodings.text(file.content());
        } catch (CharConversionException e) {
            throw invalid("'" + name + "' cannot be read as text: " + e.getMessage() + ".", "save it as UTF-8");
        }
    }

    private static void checkPath(String path) {
        if (path.length() > MAX_PATH_CHARS || !Stream.of(path.split("/", -1)).allMatch(PART.asMatchPredicate())) {
            throw invalid(
                    "The upload has the path '" + PlanText.printable(path) + "'.",
                    "use a relative path with slashes, without . or ..");
        }
    }

    static StateMeshException invalid(String sentence, String next) {
        return new StateMeshException(CliErrors.USAGE, sentence, next);
    }

    private record Folder(
            String name, Supplier<List<SourceArchive.Entry>> entries, List<SourceArchive.Entry> dockerfile)
            implements BuildSource.Folder {
        @Override
        public SourceArchive archive(BuildRequest request) {
            return new SourceArchive(
                    dockerfile.isEmpty()
                            ? request.settings()
                            : request.settings()
                                    .detected(SourceKind.DOCKERFILE, "../" + SourceArchive.OUTSIDE_DOCKERFILE),
                    Stream.concat(entries.get().stream(), dockerfile.stream()).toList(),
                    false);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private final class Described implements DeployFiles {
        private final Map<String, String> texts;
        private final Path folder;

        Described(Map<String, String> texts, Path folder) {
            this.texts = texts;
            this.folder = folder;
        }

        @Override
        public Map<String, String> texts() {
            return texts;
        }

        @Override
        public List<String> notes() {
            return List.of();
        }

        @Override
        public ComposeProject compose() {
            return ComposeProject.read(
                    new ComposeProject.Input(texts, folder, List.of(), variables, UploadTree.HOME),
                    tree,
                    MAX_EXPANDED_CHARS,
                    defaultName());
        }

        /** An upload has no folder name. With a constant one, unrelated files would replace each other's services. */
        private String defaultName() {
            byte[] content = String.join("\n", texts.values()).getBytes(StandardCharsets.UTF_8);
            return "compose-" + UUID.nameUUIDFromBytes(content).toString().substring(0, 8);
        }

        @Override
        public BuiltImage build(Build build, BiFunction<BuildSource, BuildSettings, BuiltImage> builder) {
            Build.Layer layer = build.layer();
            String name = String.valueOf(build.context().getFileName());
            if (layer == null) {
                List<SourceArchive.Entry> dockerfile =
                        build.options().dockerfile().startsWith(build.context())
                                ? List.of()
                                : withIgnoreFiles(build.options().dockerfile());
                return builder.apply(
                        new Folder(name, () -> tree.entries(build.context(), SourceArchive.FOLDER), dockerfile),
                        DeployFiles.settings(build));
            }
            List<SourceArchive.Entry> entries = new ArrayList<>();
            List<Path> sources = LayerRecipe.sources(layer);
            for (int i = 0; i < sources.size(); i++) {
                entries.addAll(tree.entries(sources.get(i), SourceArchive.FOLDER + "/" + LayerRecipe.folder(i)));
            }
            byte[] dockerfile = LayerRecipe.dockerfile(layer).getBytes(StandardCharsets.UTF_8);
            return builder.apply(
                    new Folder(
                            name,
                            () -> entries,
                            List.of(UploadTree.entry(SourceArchive.OUTSIDE_DOCKERFILE, dockerfile, false))),
                    BuildSettings.DEFAULT);
        }

        private List<SourceArchive.Entry> withIgnoreFiles(Path dockerfile) {
            return Stream.of("", ".dockerignore", ".containerignore")
                    .flatMap(suffix ->
                            tree
                                    .entries(Path.of(dockerfile + suffix), SourceArchive.OUTSIDE_DOCKERFILE + suffix)
                                    .stream())
                    .toList();
        }
    }
}
