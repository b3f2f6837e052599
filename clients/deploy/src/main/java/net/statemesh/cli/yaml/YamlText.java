// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Trees as YAML that kubectl reads back as they are. */
public final class YamlText {
    /** What kubectl takes for booleans and numbers beside the library's YAML 1.1: texts like these need quotes. */
    private static final Pattern NO_TEXT = Pattern.compile("[yYnN]|0o[0-7]+|[-+]?[0-9][0-9_]*");

    private YamlText() {}

    /** Without a line break at its end. */
    public static String of(JsonNode document) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(FlowStyle.BLOCK);
        options.setSplitLines(false);
        Resolver resolver = new Resolver();
        resolver.addImplicitResolver(Tag.INT, NO_TEXT, "yYnN+-0123456789");
        LoaderOptions none = new LoaderOptions();
        return new Yaml(new SafeConstructor(none), new Representer(options), options, none, resolver)
                .dump(new ObjectMapper().convertValue(document, Object.class))
                .stripTrailing();
    }
}
