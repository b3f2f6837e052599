// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import java.util.Comparator;
import java.util.Optional;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/** Finds the default class, such as the default IngressClass. */
public final class DefaultClass {

    private DefaultClass() {}

    /** Returns the name of the newest object on which the annotation is true. */
    public static Optional<String> of(ObjectStore store, String resource, String annotation) {
        return store.list(resource, "").objects().stream()
                .map(StoredObject::tree)
                .filter(each ->
                        Json.text(each, "metadata", "annotations", annotation).equals("true"))
                .max(Comparator.comparing(each -> Json.text(each, "metadata", "creationTimestamp")))
                .map(Meta::name);
    }
}
