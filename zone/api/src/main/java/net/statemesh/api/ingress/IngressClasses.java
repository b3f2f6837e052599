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

/** Which Ingresses are the zone's to serve. */
public final class IngressClasses {
    public static final String NAME = "statemesh";
    public static final String CONTROLLER = "statemesh.net/ingress";

    /** How charts named the class before there was a field for it. */
    private static final String CLASS_ANNOTATION = "kubernetes.io/ingress.class";

    private static final String DEFAULT_ANNOTATION = "ingressclass.kubernetes.io/is-default-class";

    private IngressClasses() {}

    /** The zone's class. */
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

    /** The class that an Ingress asks for. */
    public static Optional<String> of(Ingress ingress) {
        return Optional.ofNullable(ingress.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(CLASS_ANNOTATION))
                .or(() -> Optional.ofNullable(ingress.getSpec()).map(IngressSpec::getIngressClassName))
                .filter(name -> !name.isEmpty());
    }

    /** Whether it names no other controller's class. */
    public static boolean mayBeOurs(Ingress ingress) {
        return of(ingress).map(NAME::equals).orElse(true);
    }

    /** Whether it is the zone's, in a cluster with these classes. */
    public static boolean isOurs(Ingress ingress, Collection<IngressClass> classes) {
        return of(ingress).map(NAME::equals).orElseGet(() -> isOnlyDefault(classes));
    }

    /** Beside a second default, an Ingress without a class may be meant for that one. */
    public static boolean isOnlyDefault(Collection<IngressClass> classes) {
        return classes.stream()
                .filter(each -> each.getMetadata().getAnnotations() != null
                        && "true".equals(each.getMetadata().getAnnotations().get(DEFAULT_ANNOTATION)))
                .map(each -> each.getMetadata().getName())
                .toList()
                .equals(List.of(NAME));
    }
}
