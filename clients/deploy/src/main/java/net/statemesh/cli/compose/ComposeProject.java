// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import net.statemesh.cli.yaml.YamlTree;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Compose files merged into one document with their variables interpolated, like the output of {@code docker compose
 * config}. A project may be invalid: mistakes accumulate in its findings, to which translating adds. It therefore
 * serves one {@link Translation} on one thread, and reads further files during that.
 */
public final class ComposeProject {
    /** The default file names, in Compose's order of preference. */
    public static final List<String> FILE_NAMES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml");

    /** The names of the override files that Compose merges into the default file. */
    public static final List<String> OVERRIDE_NAMES = List.of(
            "compose.override.yml",
            "compose.override.yaml",
            "docker-compose.override.yml",
            "docker-compose.override.yaml");

    /** The size limit of a local project after expanding its aliases, variables and files. */
    static final long MAX_CHARS = 128 << 20;

    /** The variable that overrides the name of a project. */
    public static final String NAME_VARIABLE = "COMPOSE_PROJECT_NAME";

    private final String name;
    private final Value document;
    private final Map<String, Value> variables;
    private final ProjectFiles files;

    /**
     * The sources of a project. All paths are absolute.
     *
     * @param texts the content of each compose file by name; later files override earlier ones
     * @param folder the folder of the first file
     * @param envFiles files that replace {@code .env}, if there are any
     * @param environment the shell's variables
     */
    public record Input(
            Map<String, String> texts, Path folder, List<Path> envFiles, Map<String, String> environment, Path home) {
        @Override
        public String toString() {
            return texts.keySet().toString();
        }
    }

    private ComposeProject(String name, Value document, Map<String, Value> variables, ProjectFiles files) {
        this.name = name;
        this.document = document;
        this.variables = variables;
        this.files = files;
    }

    /** Whether the file is a compose file, judging by its name and top-level keys. Throws for invalid YAML. */
    public static boolean isOne(String fileName, String text) {
        Set<String> keys = new HashSet<>();
        for (Node document : YamlTree.nodes(text, fileName)) {
            if (document instanceof MappingNode mapping) {
                mapping.getValue()
                        .forEach(field -> keys.add(field.getKeyNode() instanceof ScalarNode key ? key.getValue() : ""));
            }
        }
        return Collections.disjoint(keys, Set.of("apiVersion", "kind"))
                && (keys.contains("services")
                        || keys.contains("include")
                        || fileName.matches("(.*/)?(docker-)?compose[^/]*"));
    }

    /**
     * Reads a project. It throws for invalid YAML and past the size limit; other problems become findings of
     * {@link Translation}.
     */
    public static ComposeProject read(Input input, FileTree tree) {
        return read(input, tree, MAX_CHARS);
    }

    /**
     * Reads a project with a size limit. Reading and translating throw if aliases, variables and files expand to more
     * than {@code maxChars} characters.
     */
    public static ComposeProject read(Input input, FileTree tree, long maxChars) {
        return read(input, tree, maxChars, String.valueOf(input.folder().getFileName()));
    }

    /** Reads a project that is called {@code defaultName}, unless its files or variables name it. */
    public static ComposeProject read(Input input, FileTree tree, long maxChars, String defaultName) {
        ProjectFiles files = new ProjectFiles(tree, input.folder(), input.home(), new Findings(maxChars));
        Loader loader = new Loader(files);
        List<Loader.Source> sources = input.texts().entrySet().stream()
                .map(file -> new Loader.Source(file.getValue(), new Place(file.getKey(), 0, "", input.folder())))
                .toList();
        Place start = sources.getFirst().start();
        Map<String, Value> shell = new HashMap<>();
        input.environment().forEach((variable, value) -> shell.put(variable, Value.text(start, value)));
        Map<String, Value> variables = loader.variables(
                shell, input.envFiles().isEmpty() ? loader.defaultEnvFile(input.folder()) : input.envFiles(), start);
        String name = name(sources, variables, defaultName, new Findings(maxChars));
        variables.put(NAME_VARIABLE, Value.text(start, name));
        return new ComposeProject(name, loader.load(sources, variables), variables, files);
    }

    /** Determines the project name in a separate first pass, because the files can use it as a variable. */
    private static String name(
            List<Loader.Source> sources, Map<String, Value> variables, String defaultName, Findings ignored) {
        String name = defaultName;
        for (Loader.Source source : sources) {
            for (Value document : ComposeYaml.documents(source.text(), source.start(), variables, ignored)) {
                name = document.get("name").text().isEmpty()
                        ? name
                        : document.get("name").text();
            }
        }
        Value given = variables.get(NAME_VARIABLE);
        name = given == null || given.text().isEmpty() ? name : given.text();
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
    }

    String name() {
        return name;
    }

    Value get(String... path) {
        return document.get(path);
    }

    Map<String, Value> variables() {
        return variables;
    }

    ProjectFiles files() {
        return files;
    }

    Findings findings() {
        return files.findings();
    }

    /** Returns the variables from a service's {@code env_file} entries. */
    Map<String, Value> envFiles(Value service) {
        Map<String, Value> outer = new HashMap<>(service.get("environment").fields());
        outer.values().removeIf(value -> !value.isGiven());
        outer.putAll(variables);
        Map<String, Value> read = new LinkedHashMap<>();
        for (Value file : service.get("env_file").items()) {
            Path path = files.path(file.get("path"));
            Value format = file.get("format");
            if (format.isGiven() && !format.text().equals("raw")) {
                findings().refuse(format, "raw");
            } else if (!file.get("required").isFalse() || files.exists(path)) {
                files.text(path, file.place()).ifPresent(text -> {
                    if (format.isGiven()) {
                        DotEnv.readRaw(text, files.start(path), outer, read);
                    } else {
                        DotEnv.read(text, files.start(path), outer, read, findings());
                    }
                });
            }
        }
        return read;
    }

    /** Returns the variables of a service's containers. {@code environment} overrides {@code env_file}. */
    Map<String, Value> environment(Value service) {
        Map<String, Value> all = new TreeMap<>(envFiles(service));
        all.putAll(service.get("environment").fields());
        all.values().removeIf(value -> !value.isGiven());
        all.values().forEach(findings()::count);
        return all;
    }
}
