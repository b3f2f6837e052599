// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.IDN;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.apps.Zone;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.text.Nearest;
import org.jspecify.annotations.Nullable;

/** Manages a project's CustomDomains through the API. */
record ProjectDomains(ApiClient api, String project) {
    /** Longer than the master's timeout for an unresponsive DNS resolver. */
    private static final Duration FIRST_CHECK_TIMEOUT = Duration.ofSeconds(30);

    List<DomainView> all() {
        return api.list(ApiPaths.domains(project)).stream().map(DomainView::new).toList();
    }

    /**
     * Returns the domain after the master's first check, or unchecked if that times out.
     *
     * @param application empty to verify the domain without attaching it
     * @param bucket the bucket whose website the domain serves instead, if any
     */
    DomainView add(String typed, String application, @Nullable String bucket) {
        String name = normal(typed);
        CustomDomain.refusal(name, Zone.settings(api)).ifPresent(accepted -> {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "DOMAIN is '" + typed + "', but must be " + accepted + ".",
                    List.of(),
                    hints(name));
        });
        ObjectNode domain = TokenAccounts.object(ApiGroup.API_VERSION, "CustomDomain", name);
        // An explicit empty value also detaches an application that another client has set.
        ObjectNode spec = domain.putObject("spec").put("application", application);
        if (bucket != null) {
            requireBucket(bucket);
            spec.put("bucket", bucket);
        }
        return await(api.apply(path(name), domain, false), FIRST_CHECK_TIMEOUT, _ -> true);
    }

    private void requireBucket(String name) {
        List<String> names =
                api
                        .list("/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(project) + "/buckets")
                        .stream()
                        .filter(each -> !each.at("/status/backend").asText().equals("External"))
                        .map(each -> each.at("/metadata/name").asText())
                        .toList();
        if (!names.contains(name)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--bucket is '" + name + "', but the object server of project '" + project
                            + "' has no such bucket. Buckets on an external S3 cluster cannot have a domain.",
                    Nearest.didYouMean(name, names),
                    List.of("statemesh buckets list"));
        }
    }

    static List<String> hints(String refused) {
        return refused.chars().allMatch(letter -> letter < 0x80)
                ? List.of()
                : List.of(
                        "enter the ASCII (Punycode) form that your registrar shows, which starts with xn--; for example, straße.example is xn--strae-oqa.example");
    }

    /** The given application, or else the project's only one. */
    String applicationOf(@Nullable String given) {
        List<String> names = api.list(ApiPaths.applications(project)).stream()
                .map(each -> each.at("/metadata/name").asText())
                .toList();
        if (given == null ? names.size() != 1 : !names.contains(given)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    given == null
                            ? "--app is required, because project '" + project + "' has " + names.size()
                                    + " applications."
                            : "--app is '" + given + "', but project '" + project + "' has no such application.",
                    given == null ? List.of() : Nearest.didYouMean(given, names),
                    List.of("statemesh apps list", "add --no-app to use the domain in an Ingress or a route only"));
        }
        return given == null ? names.getFirst() : given;
    }

    /**
     * Makes the master check the domain now, and waits while its certificate is being issued without findings. The
     * result may not be serving.
     */
    DomainView check(String typed, Duration timeout) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec").put("checkNonce", Instant.now().toString());
        JsonNode asked = api.mergePatch(path(find(typed).name()), patch);
        DomainView looked = await(asked, FIRST_CHECK_TIMEOUT, _ -> true);
        return await(
                looked.object(),
                timeout,
                domain -> !domain.phase().equals("Certifying")
                        || !domain.findings().isEmpty());
    }

    /** Waits until {@code isOver} holds for the written generation. On timeout, it returns the current state. */
    private DomainView await(JsonNode written, Duration timeout, Predicate<DomainView> isOver) {
        String name = written.at("/metadata/name").asText();
        long generation = written.at("/metadata/generation").asLong();
        return new ObjectStates(api, ApiPaths.domains(project), name)
                .await(
                        timeout,
                        seen -> seen.filter(each ->
                                        each.at("/status/observedGeneration").asLong() >= generation)
                                .map(DomainView::new)
                                .filter(isOver))
                .orElseGet(() -> find(name));
    }

    /** Deletes a domain and returns its normalized name. */
    String remove(String typed) {
        String name = find(typed).name();
        api.delete(path(name));
        return name;
    }

    private DomainView find(String typed) {
        List<DomainView> all = all();
        return all.stream()
                .filter(domain -> domain.name().equals(normal(typed)))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.NOT_FOUND,
                        "There is no domain '" + typed + "' in project '" + project + "'.",
                        Nearest.didYouMean(
                                typed, all.stream().map(DomainView::name).toList()),
                        List.of("statemesh domains list")));
    }

    /** Converts a name that was copied from a browser or a zone file to its DNS form. */
    static String normal(String typed) {
        String bare = typed.strip().replaceFirst("(?i)^https?://", "").replaceFirst("[./]$", "");
        try {
            // Java implements IDNA2003, which maps these characters to a different domain than registries do (UTS #46,
            // deviations).
            return bare.matches(".*[ßẞς\\x{200C}\\x{200D}].*")
                    ? bare
                    : IDN.toASCII(bare).toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException _) {
            return bare;
        }
    }

    private String path(String name) {
        return ApiPaths.domains(project) + "/" + name;
    }
}
