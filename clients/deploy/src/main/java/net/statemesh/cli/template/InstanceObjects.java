// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.template;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.api.Labels;
import net.statemesh.api.application.Mounts;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.compose.Workload;
import net.statemesh.cli.deploy.TemplateSecret;

/**
 * The applications and storage of an instance that exist in the project.
 *
 * @param images the image of each application, by name
 * @param storage the descriptions of the instance's own volumes and file systems
 * @param hasData whether the instance has its own storage, or mounts external storage
 */
record InstanceObjects(Map<String, String> images, Set<String> storage, boolean hasData) {
    /** Throws if any request fails, even for a lack of permission, because the object could exist. */
    static InstanceObjects read(ApiClient api, String project, Stack stack) {
        Map<String, String> images = new TreeMap<>();
        for (JsonNode application : api.list(ApiPaths.applications(project))) {
            String name = application.at("/metadata/name").asText();
            if (stack.declared().contains(name)
                    || application
                            .at("/metadata/labels")
                            .path(Stack.LABEL)
                            .asText()
                            .equals(stack.name())) {
                images.put(name, application.at("/spec/containers/0/image").asText());
            }
        }
        Set<String> claims = claims(api, project);
        Set<String> storage = new TreeSet<>();
        boolean hasExternal = false;
        for (Workload workload : stack.workloads()) {
            for (Mounts.Volume volume : workload.spec().volumes()) {
                if (volume.size() == null) {
                    hasExternal = true;
                } else if (claims.contains(volume.claim(workload.name()))) {
                    storage.add("volume " + volume.claim(workload.name()));
                }
            }
            for (Mounts.Shared shared : workload.spec().shared()) {
                if (!shared.name().startsWith(TemplateSecret.STACK_PREFIX)) {
                    hasExternal = true;
                } else if (api.find(fileSystem(project, shared.name())).isPresent()) {
                    storage.add("file system " + shared.name());
                }
            }
        }
        return new InstanceObjects(images, storage, hasExternal || !storage.isEmpty());
    }

    /** A Volume that still has its application's label returns with its data, even if its claim was deleted. */
    private static Set<String> claims(ApiClient api, String project) {
        Set<String> names = new TreeSet<>();
        api.list(ApiPaths.claims(project))
                .forEach(claim -> names.add(claim.at("/metadata/name").asText()));
        api.list(ApiPaths.volumes(project)).stream()
                .filter(volume -> volume.at("/metadata/labels").has(Labels.APPLICATION))
                .forEach(volume -> names.add(volume.at("/status/claim").asText()));
        return names;
    }

    private static String fileSystem(String project, String name) {
        return ApiPaths.fileSystems(project) + "/" + ApiPaths.encode(name);
    }

    List<String> descriptions() {
        List<String> descriptions = new ArrayList<>();
        images.keySet().forEach(name -> descriptions.add("application " + name));
        descriptions.addAll(storage);
        return descriptions;
    }
}
