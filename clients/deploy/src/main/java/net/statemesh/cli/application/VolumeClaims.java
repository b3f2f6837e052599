// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.Violation;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;

/** Relates the applications of a project to the volumes that they claim. */
public record VolumeClaims(ApiClient api, String project) {
    /** What only the zone's other objects show: a volume that is not there, or is another application's. */
    public List<Violation> check(String application, List<Mounts.Volume> wanted) {
        try {
            return violations(application, wanted);
        } catch (StateMeshException e) {
            if (!e.code().equals(ClientErrors.FORBIDDEN)) {
                throw e;
            }
            return List.of(); // a deploy token sees its application alone; the replica will say what it waits for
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
                                    + "' has it. A snapshot can be restored as a second one")));
        }
        return violations;
    }

    /** Applications that name it, stopped ones too. */
    public List<String> users(String name) {
        return api.list(ApiPaths.applications(project)).stream()
                .filter(application -> namedBy(application).contains(name))
                .map(application -> application.at("/metadata/name").asText())
                .toList();
    }

    public static List<String> namedBy(JsonNode application) {
        return application
                .at("/spec/volumes")
                .valueStream()
                .map(volume -> new ObjectMapper()
                        .convertValue(volume, Mounts.Volume.class)
                        .claim(application.at("/metadata/name").asText()))
                .toList();
    }
}
