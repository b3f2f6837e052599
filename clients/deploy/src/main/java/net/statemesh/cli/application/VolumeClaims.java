// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.machine.Json;

/** Relates the applications of a project to the volumes that they claim. */
public record VolumeClaims(ApiClient api, String project) {
    /**
     * Checks that each claimed volume exists or has a size, and that no other application uses it. It reserves nothing,
     * and reports nothing if the caller may not read them.
     */
    public List<Violation> check(String application, List<Mounts.Volume> wanted) {
        try {
            return violations(application, wanted);
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.FORBIDDEN)) {
                throw e;
            }
            return List.of(); // A deploy token sees only its application. The replica will report a missing volume.
        }
    }

    private List<Violation> violations(String application, List<Mounts.Volume> wanted) {
        List<Violation> violations = new ArrayList<>();
        for (int i = 0; i < wanted.size(); i++) {
            String field = "spec.volumes[" + i + "].name";
            String name = wanted.get(i).claim(application);
            if (wanted.get(i).size() == null
                    && api.find(ApiPaths.claims(project) + "/" + ApiPaths.encode(name))
                            .isEmpty()) {
                violations.add(new Violation(
                        field,
                        name,
                        "a volume of 'statemesh volumes list'; a new one needs a size, as in " + name + ":"
                                + wanted.get(i).path() + ":10Gi"));
            }
            users(name).stream()
                    .filter(user -> !user.equals(application))
                    .forEach(user -> violations.add(new Violation(
                            field,
                            name,
                            "a volume that is free; the application '" + user
                                    + "' uses it. A snapshot can be restored as a second one")));
        }
        return violations;
    }

    /** Returns the applications that claim a volume, including stopped ones. */
    public List<String> users(String name) {
        return ProjectDependents.read(api, project).ofVolume(name, Dependent.Kind.APPLICATION).stream()
                .map(Dependent::name)
                .toList();
    }

    public static List<String> namedBy(JsonNode application) {
        return application
                .at("/spec/volumes")
                .valueStream()
                .map(volume -> Json.standard()
                        .convertValue(volume, Mounts.Volume.class)
                        .claim(application.at("/metadata/name").asText()))
                .toList();
    }
}
