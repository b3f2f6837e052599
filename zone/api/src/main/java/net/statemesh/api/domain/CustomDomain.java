// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import org.jspecify.annotations.Nullable;

/** A name outside the zone, which is the object's name: once DNS proves it, it serves what an application's generated name serves. */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(
        name = "Application",
        jsonPath = ".spec.application",
        type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class CustomDomain extends CustomResource<CustomDomain.Spec, DomainStatus> implements Namespaced {
    public static final int MAX_OF_A_PROJECT = 200;

    private static final long serialVersionUID = 1;

    /** What the name is to lead to. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Spec(
            @Required @JsonPropertyDescription("Of the same project.")
            String application,

            @JsonInclude(JsonInclude.Include.NON_NULL)
            @JsonPropertyDescription("Any text; a change has DNS asked at once.")
            @Nullable
            String checkNonce) {}

    /** Why no project can have this name; empty when one can. */
    public static Optional<String> refusal(String name, ZoneSettings zone) {
        if (!Hostnames.isDnsName(name) || !name.matches(".*\\.[a-z][^.]*")) {
            return Optional.of("a domain such as shop.example, without *, a scheme or a path");
        }
        return Hostnames.isInZone("." + name, zone)
                ? Optional.of("a name outside of " + Hostnames.suffix(zone) + "; names in it are hosts of entrypoints")
                : Optional.empty();
    }

    @Override
    protected @Nullable Spec initSpec() {
        return null;
    }

    @Override
    protected @Nullable DomainStatus initStatus() {
        return null;
    }
}
