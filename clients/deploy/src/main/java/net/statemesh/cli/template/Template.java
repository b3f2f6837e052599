// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.compose.ComposeProject;
import net.statemesh.cli.compose.Finding;
import net.statemesh.cli.compose.PublicPorts;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Translation;
import net.statemesh.cli.deploy.DeployFiles;
import net.statemesh.cli.deploy.TemplateSecret;
import net.statemesh.cli.deploy.Upload;
import net.statemesh.cli.source.PlanText;
import net.statemesh.cli.yaml.YamlTree;
import net.statemesh.machine.Json;

/**
 * A compose file with a description under {@value #HEADER}.
 *
 * @param notes what to do after the first deploy
 * @param secrets the variables that get a random value for each instance
 * @param source the name of the file in error messages
 */
public record Template(
        String name, String title, String description, String notes, List<String> secrets, String text, String source) {
    public static final int MAX_BYTES = 32 << 10;

    /** Stands for the name of an instance. Unlike a variable, it is also replaced in keys. */
    static final String INSTANCE = "${INSTANCE}";

    private static final String HEADER = "x-template";
    private static final List<String> FIELDS = List.of("title", "description", "notes", "secrets");
    private static final int MAX_SECRETS = 16;
    private static final int MAX_NAME_LENGTH = 30;

    /** The compose translator stores every value that uses such a variable in a Secret. */
    private static final Pattern SECRET = Pattern.compile("([A-Z][A-Z0-9_]{0,50})?(PASSWORD|SECRET|TOKEN|KEY)");

    /** Reads the description, and throws if it is invalid. {@link #check} validates the services. */
    public static Template parse(String name, String text) {
        return parse(name, text, name + ".yaml");
    }

    /** Reads a template from the file that errors call {@code source}. */
    public static Template parse(String name, String text, String source) {
        checkName(name);
        if (text.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            throw invalid(name, List.of("it must be at most " + (MAX_BYTES >> 10) + " KiB"));
        }
        List<YamlTree> documents = YamlTree.parse(text, source);
        if (documents.size() != 1) {
            throw invalid(name, List.of("it must be one YAML document"));
        }
        JsonNode document = documents.getFirst().value();
        JsonNode header = document.path(HEADER);
        List<String> faults = headerFaults(header);
        if (!document.path("services").has(INSTANCE)
                || document.path("services")
                        .propertyStream()
                        .anyMatch(service -> !service.getKey().startsWith(INSTANCE))) {
            faults.add("one service must be called " + INSTANCE + ", and the others " + INSTANCE + "-NAME");
        }
        if (!faults.isEmpty()) {
            throw invalid(name, faults);
        }
        return new Template(
                name,
                header.path("title").asText(),
                header.path("description").asText(),
                header.path("notes").asText(""),
                header.path("secrets")
                        .valueStream()
                        .map(JsonNode::asText)
                        .distinct()
                        .toList(),
                text,
                source);
    }

    private static List<String> headerFaults(JsonNode header) {
        List<String> faults = new ArrayList<>();
        header.propertyStream()
                .map(Map.Entry::getKey)
                .filter(key -> !FIELDS.contains(key))
                .forEach(key -> faults.add(HEADER + "." + key + " is not one of " + String.join(", ", FIELDS)));
        Stream.of("title", "description")
                .filter(key -> header.path(key).asText("").isBlank())
                .forEach(key -> faults.add(HEADER + "." + key + " is missing"));
        JsonNode secrets = header.path("secrets");
        if (!secrets.isMissingNode() && (!secrets.isArray() || secrets.size() > MAX_SECRETS)) {
            faults.add(HEADER + ".secrets must be a list of at most " + MAX_SECRETS + " names");
        }
        secrets.valueStream()
                .map(JsonNode::asText)
                .filter(SECRET.asMatchPredicate().negate())
                .forEach(secret -> faults.add(HEADER + ".secrets has '" + secret
                        + "': use capitals that end in PASSWORD, SECRET, TOKEN or KEY"));
        return faults;
    }

    /** Checks the name of a template or an instance. */
    static void checkName(String name) {
        if (name.length() > MAX_NAME_LENGTH || !name.matches("[a-z]([-a-z0-9]*[a-z0-9])?")) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The name '" + PlanText.printable(name) + "' is not valid.",
                    "use at most " + MAX_NAME_LENGTH
                            + " lower-case letters, digits and hyphens, starting with a letter");
        }
    }

    /** Translates a sample instance and returns the notes. It throws if that fails, or would show a secret. */
    List<Finding> check(ZoneSettings zone, boolean embedded) {
        String marker = "0123456789abcdef0123456789abcdef";
        Map<String, String> values = secrets.stream().collect(Collectors.toMap(secret -> secret, _ -> marker));
        Stack stack = Translation.of(
                files(name, values, zone).compose(),
                List.of(),
                null,
                zone,
                embedded,
                PublicPorts.NONE,
                (service, _) -> service);
        List<String> faults = Stream.concat(
                        stack.findings().stream().filter(Finding::stops).map(Finding::toString),
                        stack.workloads().stream()
                                .filter(workload ->
                                        stack.objects(workload).toString().contains(marker))
                                .map(workload -> "the service '" + workload.name()
                                        + "' uses a secret in a field that viewers can read"))
                .toList();
        if (!faults.isEmpty()) {
            throw invalid(name, faults);
        }
        return stack.findings();
    }

    /** The compose file of an instance, which sees no file or variable of this machine. */
    DeployFiles files(String instance, Map<String, String> secretValues, ZoneSettings zone) {
        Map<String, String> variables = new HashMap<>(secretValues);
        variables.put(ComposeProject.NAME_VARIABLE, TemplateSecret.STACK_PREFIX + instance);
        variables.put(
                "PUBLIC_URL",
                zone.httpsUrl("$(" + EnvVariable.INGRESS_DOMAIN + ")").replaceFirst("/$", ""));
        // An upload has only relative paths.
        String file = PlanText.printable(source).replaceFirst(".*[/\\\\](?=.)", "");
        byte[] content = text.replace(INSTANCE, instance).getBytes(StandardCharsets.UTF_8);
        return new Upload(Map.of(file, content), Set.of(), variables).files(List.of(file));
    }

    public ObjectNode document() {
        ObjectNode document = Json.tree(this);
        document.remove("source");
        return document;
    }

    private static StateMeshException invalid(String name, List<String> faults) {
        return new StateMeshException(
                CliErrors.MANIFEST,
                "The template '" + name + "' is not valid.",
                faults,
                List.of("for an example: statemesh templates show miniflux"));
    }
}
