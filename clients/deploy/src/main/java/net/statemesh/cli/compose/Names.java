// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;

/**
 * Computes the host names by which services find each other. Docker accepts any name, but a zone needs DNS labels. An
 * instance serves one translation, and remembers which service has claimed each name.
 */
public final class Names {
    private static final Pattern RESOLVED = Pattern.compile("(?i)[a-z]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern HOST_VARIABLE = Pattern.compile("(?i)HOST|SERVER|ADDR|ENDPOINT|URL|URI");

    private final ComposeProject project;
    private final boolean embedded;
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, Value> unresolved = new LinkedHashMap<>();

    /**
     * Checks that the services have distinct labels.
     *
     * @param embedded whether the zone uses StateMesh's DNS, which resolves {@code my_db} to the Service
     *     {@code my-db}
     */
    Names(ComposeProject project, boolean embedded) {
        this.embedded = embedded;
        this.project = project;
        project.get("services").fields().forEach((name, service) -> {
            String other = owners.putIfAbsent(label(name), name);
            if (other != null) {
                project.findings()
                        .stop(service, "it would be called '" + label(name) + "', as '" + other + "' is", "rename one");
            }
        });
    }

    /** Returns the name that a service or volume has in a zone. */
    static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-").replaceAll("^-+|-+$", "");
    }

    /** The name of the volume for a path that has no named volume. */
    public static String volume(String path) {
        String label = label(path).replaceAll("-+", "-");
        return label.isEmpty() ? "data" : Hostnames.shortened(label, Hostnames.MAX_LABEL_LENGTH);
    }

    /** Returns those of a service's name and aliases that are valid Service names. */
    List<String> of(String name) {
        Value service = project.get("services", name);
        List<Value> written =
                new ArrayList<>(List.of(service.part(name), service.get("container_name"), service.get("hostname")));
        service.get("networks")
                .fields()
                .values()
                .forEach(network -> written.addAll(network.get("aliases").items()));
        project.get("services").fields().values().stream()
                .flatMap(other -> other.get("links").items().stream())
                .filter(link -> link.text().startsWith(name + ":"))
                .forEach(link -> written.add(link.part(link.text().substring(name.length() + 1))));
        if (service.get("hostname").isGiven()) {
            project.findings()
                    .note(
                            service.get("hostname"),
                            "this name resolves to the service, but each replica has its own host name",
                            "");
        }
        Set<String> names = new LinkedHashSet<>();
        if (RESOLVED.matcher(label(name)).matches()) {
            names.add(label(name));
        }
        for (Value alias : written) {
            String lower = alias.text().toLowerCase(Locale.ROOT);
            String host = embedded ? lower.replace('_', '-') : lower;
            if (RESOLVED.matcher(host).matches()) {
                String owner = owners.computeIfAbsent(host, free -> name);
                // The constructor reports two services with the same label.
                if (!owner.equals(name) && !host.equals(label(name))) {
                    project.findings()
                            .stop(alias, "'" + host + "' already resolves to '" + owner + "'", "choose another name");
                }
                names.add(host);
            } else if (!host.isEmpty()) {
                unresolved.putIfAbsent(alias.text(), alias);
            }
        }
        return List.copyOf(names);
    }

    /**
     * Reports the names that will not resolve. Such a name blocks the deploy if a service appears to use it. Call this
     * after {@link #of} for all services.
     */
    void checkUse(Map<String, ApplicationSpec> specs) {
        unresolved.forEach((name, written) -> {
            String why =
                    "'" + name + "' will not resolve: a name must begin with a letter and contain only letters, digits"
                            + (embedded ? ", '_' and '-'" : " and '-'");
            specs.entrySet().stream()
                    .filter(user -> asksFor(name, project.get("services", user.getKey()), user.getValue()))
                    .findFirst()
                    .ifPresentOrElse(
                            user -> project.findings()
                                    .stop(
                                            written,
                                            why + "; '" + user.getKey() + "' uses it",
                                            "rename it in both places"),
                            () -> project.findings().note(written, why, "rename it, if a service uses it"));
        });
    }

    private boolean asksFor(String name, Value service, ApplicationSpec spec) {
        String word = Pattern.quote(name);
        Pattern asHost = Pattern.compile(
                "(?:(?://|@|(?i:host|server)[= ]|-h ?)" + word + "(?![-\\w.]))|(?<![-\\w./])" + word + ":\\d");
        Map<String, Value> variables = project.environment(service);
        Stream<String> texts = Stream.of(
                        variables.values().stream().map(Value::text),
                        Stream.of(service.get("command"), service.get("entrypoint"), service.get("healthcheck", "test"))
                                .map(words -> String.join(" ", words.texts())),
                        spec.files().stream().map(Mounts.File::content).filter(Objects::nonNull))
                .flatMap(Function.identity());
        return texts.anyMatch(text -> asHost.matcher(text).find())
                || variables.entrySet().stream()
                        .anyMatch(variable -> variable.getValue().text().equals(name)
                                && HOST_VARIABLE.matcher(variable.getKey()).find());
    }
}
