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
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;

/** The names under which services find each other. Docker takes any word for one; a zone takes labels of the DNS. */
final class Names {
    private static final Pattern RESOLVED = Pattern.compile("(?i)[a-z]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern HOST_VARIABLE = Pattern.compile("(?i)HOST|SERVER|ADDR|ENDPOINT|URL|URI");

    private final ComposeProject project;
    private final boolean embedded;
    private final Map<String, String> owners = new HashMap<>();
    private final Map<String, Value> unresolved = new LinkedHashMap<>();

    /** @param embedded whether StateMesh's own DNS answers, which resolves {@code my_db} to the Service {@code my-db} */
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

    /** What a service or volume is called in a zone. */
    static String label(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-").replaceAll("^-+|-+$", "");
    }

    /** Its own and its aliases, as far as a Service can have them. */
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
                // two services with the same label are reported by the constructor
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

    /** After {@link #of} for all: a name that leads nowhere stops the deploy if a service is seen to ask for it. */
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
                                    .stop(written, why + "; '" + user.getKey() + "' uses it", "rename it, there too"),
                            () -> project.findings().note(written, why, "rename it, if a service asks for it"));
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
