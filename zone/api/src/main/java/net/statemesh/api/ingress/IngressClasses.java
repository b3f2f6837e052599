// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.ingress;

import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClassBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.IngressSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ObjectMetadata;

/** Decides which Ingresses the zone serves. */
public final class IngressClasses {
    public static final String NAME = "statemesh";
    public static final String CONTROLLER = "statemesh.net/ingress";

    /** The legacy annotation that predates {@code spec.ingressClassName}. */
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private static final String DEFAULT_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";

    private IngressClasses() {}

    /** Builds the zone's IngressClass. */
    public static IngressClass own(boolean isDefault) {
        return new IngressClassBuilder()
                .withNewMetadata()
                .withName(NAME)
                .withAnnotations(isDefault ? Map.of(DEFAULT_ANNOTATION, "true") : Map.<String, String>of())
                .endMetadata()
                .withNewSpec()
                .withController(CONTROLLER)
                .endSpec()
                .build();
    }

    public static Optional<String> of(Ingress ingress) {
        return Optional.ofNullable(ObjectMetadata.annotations(ingress).get(CLASS_ANNOTATION))
                .or(() -> Optional.ofNullable(ingress.getSpec()).map(IngressSpec::getIngressClassName))
                .filter(name -> !name.isEmpty());
    }

    /** Whether the Ingress names the zone's class or none. */
    public static boolean mayBeOurs(Ingress ingress) {
        return of(ingress).map(NAME::equals).orElse(true);
    }

    /** Whether the zone serves the Ingress, given the cluster's classes. */
    public static boolean isOurs(Ingress ingress, Collection<IngressClass> classes) {
        return of(ingress).map(NAME::equals).orElseGet(() -> isOnlyDefault(classes));
    }

    /** Whether the zone's class is the only default. With a second default, an Ingress without a class is ambiguous. */
    public static boolean isOnlyDefault(Collection<IngressClass> classes) {
        return classes.stream()
                .filter(each -> "true".equals(ObjectMetadata.annotations(each).get(DEFAULT_ANNOTATION)))
                .map(each -> each.getMetadata().getName())
                .toList()
                .equals(List.of(NAME));
    }
}
