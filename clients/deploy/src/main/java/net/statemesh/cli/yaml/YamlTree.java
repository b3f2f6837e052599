// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * One YAML or JSON document as a tree with line numbers.
 *
 * @param lines maps a path such as {@code spec.containers[0].image} to its line, counted from 1
 */
public record YamlTree(JsonNode value, Map<String, Integer> lines) {
    public static final int MAX_CHARS = 1 << 20;

    private static final char NO_BREAK_SPACE = '\u00A0';
    private static final int MAX_DEPTH = 64;
    private static final int MAX_ALIASES = 50;
    private static final int MAX_NODES = 200_000;

    /** Limits the size of all values and their paths, as a multiple of the text's size. */
    private static final long MAX_GROWTH = 32;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Parses all non-empty documents. {@code source} names the text in errors. */
    public static List<YamlTree> parse(String text, String source) {
        if (text.length() > MAX_CHARS) {
            throw new StateMeshException(
                    CliErrors.MANIFEST, "'" + source + "' is larger than " + MAX_CHARS + " characters.", "split it");
        }
        return parseAnySize(text, source);
    }

    /** Like {@link #parse}, for callers that enforce their own size limit. */
    public static List<YamlTree> parseAnySize(String text, String source) {
        Scalars scalars = new Scalars(new LoaderOptions());
        ExpansionLimit limit = new ExpansionLimit(MAX_CHARS + MAX_GROWTH * text.length());
        return documents(text, source, MAX_ALIASES, node -> {
                    Map<String, Integer> lines = new HashMap<>();
                    return new YamlTree(new Reader(source, scalars, lines, limit).tree(node, "", 0), lines);
                })
                .stream()
                .filter(document -> !document.value().isNull())
                .toList();
    }

    /**
     * Returns the raw nodes, for formats with their own scalar and tag rules. The caller must limit alias expansion.
     */
    public static List<Node> nodes(String text, String source) {
        return documents(text, source, Integer.MAX_VALUE, node -> node);
    }

    /**
     * Parses one text at a time, because the parser can need a hundred times its size, and a server parses for many
     * users.
     */
    private static synchronized <T> List<T> documents(
            String text, String source, int maxAliases, Function<Node, T> reader) {
        LoaderOptions options = new LoaderOptions();
        options.setMaxAliasesForCollections(maxAliases);
        options.setNestingDepthLimit(MAX_DEPTH);
        List<T> documents = new ArrayList<>();
        try {
            for (Node node : new Yaml(options).composeAll(new StringReader(text))) {
                documents.add(reader.apply(node));
            }
            return documents;
        } catch (MarkedYAMLException e) {
            int line = line(e.getProblemMark());
            throw malformed(source, line, e.getProblem() + blank(text, line), e);
        } catch (YAMLException e) {
            throw malformed(source, 0, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the line of a path, or of its nearest ancestor that has one. */
    public int lineOf(String path) {
        String at = path;
        while (!lines.containsKey(at) && !at.isEmpty()) {
            at = at.substring(0, Math.max(Math.max(at.lastIndexOf('.'), at.lastIndexOf('[')), 0));
        }
        return lines.getOrDefault(at, 1);
    }

    /** Returns an item of a top-level list as a separate document. */
    public YamlTree item(String list, int index) {
        String prefix = list + "[" + index + "]";
        Map<String, Integer> own = new HashMap<>(Map.of("", lineOf(prefix)));
        lines.forEach((path, line) -> {
            if (path.startsWith(prefix + ".")) {
                own.put(path.substring(prefix.length() + 1), line);
            }
        });
        return new YamlTree(value.path(list).path(index), own);
    }

    /**
     * Returns a hint about a no-break space, which text copied from web pages often has. The parser may fail one line
     * later.
     */
    private static String blank(String text, int line) {
        List<String> lines = text.lines().limit(line).toList();
        for (int i = lines.size(); i > Math.max(0, lines.size() - 2); i--) {
            if (lines.get(i - 1).indexOf(NO_BREAK_SPACE) >= 0) {
                return " (line " + i + " has a no-break space, U+00A0: replace it with a normal space)";
            }
        }
        return "";
    }

    private static int line(@Nullable Mark mark) {
        return mark == null ? 0 : mark.getLine() + 1;
    }

    private static StateMeshException malformed(String source, int line, String problem, @Nullable Throwable cause) {
        return new StateMeshException(
                CliErrors.MANIFEST,
                "'" + source + "'" + (line > 0 ? " line " + line : "") + " is not YAML: " + problem + ".",
                List.of(),
                List.of(),
                cause);
    }

    private record Reader(String source, Scalars scalars, Map<String, Integer> lines, ExpansionLimit limit) {
        JsonNode tree(Node node, String path, int depth) {
            limit.count(
                    path.length()
                            + (node instanceof ScalarNode scalar
                                    ? scalar.getValue().length()
                                    : 0),
                    source);
            int line = line(node.getStartMark());
            lines.putIfAbsent(path, line);
            if (depth > MAX_DEPTH || lines.size() > MAX_NODES) {
                throw malformed(source, line, "more than " + MAX_DEPTH + " levels or " + MAX_NODES + " values", null);
            }
            return switch (node) {
                case MappingNode mapping -> object(mapping, path, depth);
                case SequenceNode sequence -> {
                    ArrayNode array = NODES.arrayNode();
                    for (Node item : sequence.getValue()) {
                        array.add(tree(item, path + "[" + array.size() + "]", depth + 1));
                    }
                    yield array;
                }
                case ScalarNode scalar -> scalars.value(scalar);
                default -> throw malformed(source, line, "a kind of node that manifests do not have", null);
            };
        }

        private ObjectNode object(MappingNode mapping, String path, int depth) {
            scalars.merge(mapping);
            ObjectNode object = NODES.objectNode();
            for (NodeTuple tuple : mapping.getValue()) {
                String key = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "?";
                String child = path.isEmpty() ? key : path + "." + key;
                int line = line(tuple.getKeyNode().getStartMark());
                if (object.has(key)) {
                    throw malformed(source, line, "'" + key + "' is given twice", null);
                }
                lines.put(child, line);
                object.set(key, tree(tuple.getValueNode(), child, depth + 1));
            }
            return object;
        }
    }
}
