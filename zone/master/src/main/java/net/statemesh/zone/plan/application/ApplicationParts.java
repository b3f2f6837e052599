// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;

/** Builds the metadata of objects that an application owns. */
final class ApplicationParts {
    private static final String MANAGED_BY = "statemesh";

    private ApplicationParts() {}

    /**
     * Returns the name, labels and owner reference.
     *
     * @param part a name suffix that is unique within the object's kind
     */
    static ObjectMetaBuilder metadata(Application application, String id, String part) {
        String project = application.getMetadata().getNamespace();
        String name = application.getMetadata().getName();
        return new ObjectMetaBuilder()
                .withNamespace(project)
                .withName(name + "-" + id + "-" + part)
                .withLabels(Map.of(
                        Labels.PROJECT, project,
                        Labels.APPLICATION, name,
                        Labels.APPLICATION_ID, id,
                        Labels.MANAGED_BY, MANAGED_BY))
                .addToOwnerReferences(ObjectMetadata.controllerReference(application)
                        .edit()
                        .withBlockOwnerDeletion(true)
                        .build());
    }
}
