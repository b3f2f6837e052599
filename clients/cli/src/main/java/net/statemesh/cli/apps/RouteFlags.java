// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.manifest.Manifests;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The routing options of {@code deploy}. {@code --protocol} and {@code --rule} apply to all entrypoints. */
final class RouteFlags {
    @Option(
            names = "--protocol",
            paramLabel = "PROTOCOL",
            description =
                    "Protocol of the entrypoints: http, tcp (the router terminates TLS), passthrough (the replica terminates TLS), rawtcp (a TCP port of its own, for protocols without SNI) or udp.")
    Entrypoint.@Nullable Protocol protocol;

    @Option(
            names = "--rule",
            paramLabel = "NAME=VALUE",
            description =
                    "Set a routing rule, such as limits.perSecond=100, compress=true, allowFrom=[192.0.2.0/24], pages.404=@FILE."
                            + " An empty value removes the rule. Repeatable.")
    private Map<String, String> rules = new LinkedHashMap<>();

    @Option(
            names = "--canary",
            paramLabel = "PERCENT",
            description =
                    "Run the new release next to the current one and send it this percentage of requests, until apps promote or apps rollback.")
    private @Nullable Integer canaryPercent;

    boolean isEmpty() {
        return protocol == null && rules.isEmpty() && canaryPercent == null;
    }

    ApplicationSpec change(ApplicationSpec spec) {
        if (spec.entrypoints().isEmpty() && (protocol != null || !rules.isEmpty())) {
            throw wrong("--protocol and --rule require an application with an entrypoint", "--port PORT");
        }
        return spec.toBuilder()
                .entrypoints(spec.entrypoints().stream().map(this::change).toList())
                .canaryPercent(canaryPercent == null ? spec.canaryPercent() : canaryPercent)
                .build();
    }

    private Entrypoint change(Entrypoint before) {
        Entrypoint ruled = rules.isEmpty() ? before : before.withRules(change(before.rules()));
        return protocol == null
                ? ruled
                : new Entrypoint(
                        ruled.host(),
                        ruled.path(),
                        ruled.pathType(),
                        ruled.port(),
                        protocol == Entrypoint.Protocol.HTTP ? null : protocol,
                        ruled.proxyProtocol(),
                        ruled.rules());
    }

    private @Nullable RouteRules change(@Nullable RouteRules before) {
        ObjectNode tree = before == null ? JsonNodeFactory.instance.objectNode() : RulesJson.tree(before);
        try {
            rules.forEach((name, value) -> set(tree, List.of(name.split("\\.", 3)), name, value));
            return tree.isEmpty() ? null : RulesJson.read(tree.toString());
        } catch (IllegalArgumentException e) {
            throw wrong("--rule is not accepted: " + e.getMessage(), "docs/apps/rules.md lists the rules");
        }
    }

    /** Sets or removes a nested field, and removes objects that become empty. */
    private static void set(ObjectNode tree, List<String> path, String name, String value) {
        String field = path.getFirst();
        if (path.size() > 1) {
            ObjectNode inner = tree.get(field) instanceof ObjectNode there ? there : tree.putObject(field);
            set(inner, path.subList(1, path.size()), name, value);
        } else if (!value.isEmpty()) {
            tree.set(field, value(name, value));
        }
        if (path.size() > 1 ? tree.path(field).isEmpty() : value.isEmpty()) {
            tree.remove(field);
        }
    }

    /** {@code @FILE} reads the value from a file, with one list item per line. A list's brackets are optional. */
    private static JsonNode value(String name, String typed) {
        boolean isFile = typed.startsWith("@");
        String text = isFile
                ? Manifests.text(Path.of(typed.substring(1)), InputStream.nullInputStream(), RuleValidation.MAX_CHARS)
                : typed;
        if (!name.matches("allowFrom|basicAuth|cors\\.(origins|methods|headers|exposeHeaders)|\\w+Headers\\.remove")) {
            if (isFile && text.isBlank()) {
                throw empty(name, typed);
            }
            return TextNode.valueOf(text);
        }
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        Stream.of(text.replaceAll("^\\[|]$", "").split(isFile ? "\\R" : ",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty() && !item.startsWith("#"))
                .forEach(items::add);
        if (items.isEmpty() && (isFile || name.matches("allowFrom|basicAuth"))) {
            throw empty(name, typed);
        }
        return items;
    }

    /** An empty list of users or addresses admits everyone, and an empty file is usually a secret that CI did not get. */
    private static StateMeshException empty(String name, String typed) {
        return wrong(
                "--rule " + name + "=" + typed + " has no entries",
                "provide at least one entry, or remove the rule with --rule " + name + "=");
    }

    private static StateMeshException wrong(String sentence, String next) {
        return new StateMeshException(CliErrors.USAGE, sentence + ".", next);
    }
}
