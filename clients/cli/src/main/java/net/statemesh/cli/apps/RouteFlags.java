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

/** Mixin: what {@code deploy} takes about the way from the router to the replicas. It holds for all entrypoints of the application. */
final class RouteFlags {
    @Option(
            names = "--protocol",
            paramLabel = "PROTOCOL",
            description =
                    "What clients speak: http; tcp, inside TLS that the router ends; passthrough, TLS that the replica ends; udp.")
    Entrypoint.@Nullable Protocol protocol;

    @Option(
            names = "--rule",
            paramLabel = "NAME=VALUE",
            description =
                    "A rule of the router: limits.perSecond=100, compress=true, allowFrom=[192.0.2.0/24], pages.404=@FILE."
                            + " Without a value it is taken away. Repeatable.")
    private Map<String, String> rules = new LinkedHashMap<>();

    @Option(
            names = "--canary",
            paramLabel = "PERCENT",
            description =
                    "Run the new release beside the one that serves, with this share of the requests, until apps promote or apps rollback.")
    private @Nullable Integer canaryPercent;

    boolean isEmpty() {
        return protocol == null && rules.isEmpty() && canaryPercent == null;
    }

    ApplicationSpec change(ApplicationSpec spec) {
        if (spec.entrypoints().isEmpty() && (protocol != null || !rules.isEmpty())) {
            throw wrong("--protocol and --rule are for an application with an entrypoint", "--port PORT");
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
            throw wrong("--rule is not accepted: " + e.getMessage(), "docs/internals/ingress.md lists the rules");
        }
    }

    /** What is left empty goes too. */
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

    /** A list may be written with or without brackets; in a file, each line is an item. */
    private static JsonNode value(String name, String typed) {
        boolean isFile = typed.startsWith("@");
        String text = isFile
                ? Manifests.text(Path.of(typed.substring(1)), InputStream.nullInputStream(), RuleValidation.MAX_CHARS)
                : typed;
        if (!name.matches("allowFrom|basicAuth|cors\\.(origins|methods|headers|exposeHeaders)|\\w+Headers\\.remove")) {
            return TextNode.valueOf(text);
        }
        ArrayNode items = JsonNodeFactory.instance.arrayNode();
        Stream.of(text.replaceAll("^\\[|]$", "").split(isFile ? "\\R" : ",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty() && !item.startsWith("#"))
                .forEach(items::add);
        return items;
    }

    private static StateMeshException wrong(String sentence, String next) {
        return new StateMeshException(CliErrors.USAGE, sentence + ".", List.of(), List.of(next));
    }
}
