// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.cli.yaml.YamlTree;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Parses YAML as Compose does: {@code yes} and {@code 22:22} are strings, values are interpolated but keys are not, and
 * the tags {@code !reset} and {@code !override} control merging.
 */
final class ComposeYaml {
    private static final int MAX_VALUES = 200_000;
    private static final int MAX_DEPTH = 64;
    private static final int MAX_NUMBER_CHARS = 20;
    private static final Pattern WHOLE = Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[oO]?([0-7]+)|0[bB]([01]+))");
    private static final Pattern DECIMAL = Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]{1,2})?");

    private final Map<String, Value> variables;
    private final Findings findings;
    private int values;

    private ComposeYaml(Map<String, Value> variables, Findings findings) {
        this.variables = variables;
        this.findings = findings;
    }

    /** Returns the non-empty documents. Throws for invalid YAML. */
    static List<Value> documents(String text, Place file, Map<String, Value> variables, Findings findings) {
        ComposeYaml yaml = new ComposeYaml(variables, findings);
        return YamlTree.nodes(text, file.file()).stream()
                .map(node -> yaml.value(node, file.field("", line(node)), 0))
                .filter(Value::isGiven)
                .toList();
    }

    private Value value(Node node, Place place, int depth) {
        if (++values > MAX_VALUES || depth > MAX_DEPTH) {
            values = MAX_VALUES;
            findings.stop(
                    new Place(place.file(), 0, "", place.folder()),
                    "with its aliases it has more than " + MAX_VALUES + " values or " + MAX_DEPTH + " levels",
                    "check that no anchor contains an alias of itself");
            return Value.nothing(place);
        }
        findings.count(place, place.path().length());
        Value value = switch (node) {
            case MappingNode mapping -> mapping(mapping, place, depth);
            case SequenceNode sequence -> {
                List<Value> items = new ArrayList<>();
                for (Node item : sequence.getValue()) {
                    items.add(value(item, place.item(items.size(), line(item)), depth + 1));
                }
                yield Value.nothing(place).withItems(items);
            }
            case ScalarNode scalar -> scalar(scalar, place);
            default -> Value.nothing(place);
        };
        return switch (node.getTag().getValue()) {
            case "!reset" -> Value.nothing(place).merging(Value.Merging.RESET);
            case "!override" -> value.merging(Value.Merging.OVERRIDE);
            default -> value;
        };
    }

    /** Converts a mapping. Its own keys override those from {@code <<}, and among those the first wins. */
    private Value mapping(MappingNode mapping, Place place, int depth) {
        Map<String, Value> fields = new LinkedHashMap<>();
        Set<String> own = new HashSet<>();
        for (NodeTuple tuple : mapping.getValue()) {
            String key = tuple.getKeyNode() instanceof ScalarNode scalar ? scalar.getValue() : "?";
            Place at = place.field(key, line(tuple.getKeyNode()));
            if (!own.add(key)) {
                findings.stop(at, "it is given twice", key.equals("<<") ? "write <<: [*one, *other]" : "keep one");
            } else if (tuple.getKeyNode().getTag().equals(Tag.MERGE)) {
                Node merged = tuple.getValueNode();
                for (Node each : merged instanceof SequenceNode several ? several.getValue() : List.of(merged)) {
                    if (!(each instanceof MappingNode)) {
                        findings.stop(at, "it is not a mapping", "use an alias of a mapping");
                    }
                    value(each, place, depth + 1).fields().forEach(fields::putIfAbsent);
                }
            } else {
                fields.put(key, value(tuple.getValueNode(), at, depth + 1));
            }
        }
        return Value.nothing(place).withFields(fields);
    }

    private Value scalar(ScalarNode scalar, Place place) {
        String text = scalar.getValue();
        // The parser does not mark explicit tags, so detect one by the extra length of the node.
        boolean tagged = scalar.getAnchor() == null
                && scalar.getEndMark().getIndex() - scalar.getStartMark().getIndex() > text.length();
        if (scalar.isPlain() && !(tagged && scalar.getTag().equals(Tag.STR))) {
            if (text.matches("|~|null|Null|NULL")) {
                return Value.nothing(place);
            }
            if (text.matches("True|TRUE|False|FALSE")) {
                return Value.text(place, text.toLowerCase(Locale.ROOT));
            }
            Optional<BigDecimal> number = number(text);
            if (number.isPresent()) {
                String decimal = number.get().stripTrailingZeros().toPlainString();
                if (!decimal.equals(text) && place.path().contains(".environment.")) {
                    findings.note(place, "YAML reads this as a number and reformats it", "put it in quotes");
                }
                return Value.scalar(Value.Kind.NUMBER, place, decimal, Map.of());
            }
        }
        return Interpolation.of(text, place, name -> Optional.ofNullable(variables.get(name)), findings);
    }

    private static Optional<BigDecimal> number(String written) {
        if (written.length() > MAX_NUMBER_CHARS || written.startsWith("_")) {
            return Optional.empty();
        }
        String text = written.replace("_", "");
        Matcher whole = WHOLE.matcher(text);
        if (whole.matches()) {
            int group = whole.group(2) != null ? 2 : whole.group(3) != null ? 3 : 4;
            int radix = List.of(16, 8, 2).get(group - 2);
            return Optional.of(new BigDecimal(new BigInteger(whole.group(1) + whole.group(group), radix)));
        }
        return DECIMAL.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    private static int line(Node node) {
        return node.getStartMark().getLine() + 1;
    }
}
