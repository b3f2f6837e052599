// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;
import net.statemesh.machine.Json;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes JSON trees as YAML that kubectl reads back unchanged. */
public final class YamlText {
    /** Strings that need quotes because kubectl, unlike the library, would read them as booleans or numbers. */
    private static final Pattern NO_TEXT = Pattern.compile("[yYnN]|0o[0-7]+|[-+]?[0-9][0-9_]*");

    private YamlText() {}

    /** Returns the YAML without a trailing line break. */
    public static String of(JsonNode document) {
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(FlowStyle.BLOCK);
        options.setSplitLines(false);
        Resolver resolver = new Resolver();
        resolver.addImplicitResolver(Tag.INT, NO_TEXT, "yYnN+-0123456789");
        LoaderOptions none = new LoaderOptions();
        return new Yaml(new SafeConstructor(none), new Representer(options), options, none, resolver)
                .dump(Json.standard().convertValue(document, Object.class))
                .stripTrailing();
    }
}
