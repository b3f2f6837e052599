// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Resolves plain YAML 1.1 scalars such as {@code on}, {@code ~}, {@code 010} and {@code 1_0}. As in kubectl, dates and
 * base-60 numbers such as {@code 12:30} stay strings. So do {@code y} and {@code n}, although kubectl reads them as
 * booleans.
 */
final class Scalars extends SafeConstructor {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /** Octal in YAML 1.2, which kubectl reads too. */
    private static final Pattern OCTAL = Pattern.compile("0o[0-7]{1,20}");

    Scalars(LoaderOptions options) {
        super(options);
    }

    /** Expands {@code <<} merge keys in place. */
    void merge(MappingNode mapping) {
        if (mapping.isMerged()) {
            flattenMapping(mapping);
        }
    }

    JsonNode value(ScalarNode scalar) {
        String text = scalar.getValue();
        if (scalar.isPlain() && OCTAL.matcher(text).matches()) {
            return whole(new BigInteger(text.substring(2), 8));
        }
        Tag tag = scalar.getTag();
        boolean number = (tag.equals(Tag.INT) || tag.equals(Tag.FLOAT)) && text.indexOf(':') < 0;
        if (!number && !tag.equals(Tag.BOOL) && !tag.equals(Tag.NULL)) {
            return NODES.textNode(text);
        }
        return switch (constructObject(scalar)) {
            case null -> NODES.nullNode();
            case Boolean truth -> NODES.booleanNode(truth);
            case Double decimal when decimal.isInfinite() || decimal.isNaN() -> NODES.textNode(text);
            case Double decimal
            when decimal == Math.rint(decimal) && Math.abs(decimal) < Long.MAX_VALUE ->
                NODES.numberNode(decimal.longValue()); // 1e3 and 2.0 are integers.
            case Double decimal -> NODES.numberNode(decimal);
            case Number integer -> whole(new BigInteger(integer.toString()));
            case Object other -> NODES.textNode(text);
        };
    }

    private static JsonNode whole(BigInteger number) {
        return number.bitLength() < Long.SIZE ? NODES.numberNode(number.longValue()) : NODES.numberNode(number);
    }
}
