// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.domain;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;
import org.jspecify.annotations.Nullable;

/**
 * A domain outside the zone. The object's name is the domain name. Once DNS proves that the project controls the
 * domain, the project's Ingresses and routes may use it as a host, and it serves the application or the bucket's
 * website that its spec names.
 */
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

    /**
     * What the domain serves.
     *
     * @param application empty if the domain is only verified for the project
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Spec(
            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            @JsonPropertyDescription(
                    "Name of the Application in this project that the domain serves. Omit it to verify the domain for the project's Ingresses and routes only.")
            String application,

            @JsonInclude(JsonInclude.Include.NON_NULL)
            @JsonPropertyDescription(
                    "Arbitrary text. Changing it triggers a DNS check and retries a failed certificate order.")
            @Nullable
            String checkNonce,

            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            @JsonPropertyDescription(
                    "Name of the Bucket in this project whose website the domain serves, instead of an Application.")
            String bucket) {
        public Spec {
            application = Objects.requireNonNullElse(application, "");
            bucket = Objects.requireNonNullElse(bucket, "");
        }

        public Spec(String application, @Nullable String checkNonce) {
            this(application, checkNonce, "");
        }
    }

    /**
     * Returns empty if the name is valid as a custom domain. Otherwise it describes the accepted names, for an error
     * message.
     */
    public static Optional<String> refusal(String name, ZoneSettings zone) {
        if (!Hostnames.isDnsName(name) || !name.matches(".*\\.[a-z][^.]*")) {
            return Optional.of("a domain such as shop.example, without *, a scheme or a path");
        }
        return Hostnames.isInZone("." + name, zone)
                ? Optional.of("a name outside of " + Hostnames.suffix(zone)
                        + "; set names inside it as the host of an entrypoint")
                : Optional.empty();
    }

    /**
     * Whether the master has verified that this object's project controls the domain, with or without an application.
     * The master verifies a name for one project at a time.
     */
    public boolean verified() {
        return getStatus() != null && getStatus().provenFor() != null;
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
