// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.ProjectTrust;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code projects trust}. */
@Command(mixinStandardHelpOptions = true)
public final class TrustProject implements Callable<Integer> {
    private final Session session;

    @Parameters(index = "0", paramLabel = "NAME", description = "Full name of the project.")
    private String name = "";

    @Parameters(
            index = "1",
            paramLabel = "TIER",
            converter = TierConverter.class,
            description =
                    "Lowest tier of the project's nodes: vouched, measured or probation. A node's operator can read the Secrets and data of its pods.")
    private TrustTier tier = TrustTier.VOUCHED;

    @Mixin
    private final OutputOption output = new OutputOption();

    public TrustProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            JsonNode before = api.find(ApiPaths.project(name)).orElseThrow(() -> Projects.unknown(api, name));
            JsonNode written = tierOf(before) == tier ? before : write(api);
            session.console()
                    .done("project " + name + " runs on nodes of the tier " + tier.word()
                            + (tier == TrustTier.VOUCHED ? "" : " or higher"));
            if (tier != TrustTier.VOUCHED) {
                session.console()
                        .progress(
                                "  ! Anyone can operate such a node, and can read the Secrets, volumes, images and traffic of the pods on it.");
            }
            if (!tierOf(before).isAtLeast(tier)) {
                session.console()
                        .progress(
                                "  ! Pods on nodes of a lower tier move or are terminated. Replace the Secrets that they have used.");
            }
            if (output.format().isDocument()) {
                session.console().result(Documents.text(ListProjects.document(written), output.format()));
            }
        }
        return 0;
    }

    private JsonNode write(ApiClient api) {
        if (!new SelfReviews(api).may("patch", "projects", "", name)) {
            throw new StateMeshException(
                    ClientErrors.FORBIDDEN,
                    "You cannot change the trust tier of project '" + name
                            + "'. Its owners can, once the zone has been opened to unvouched nodes.",
                    "ask an owner of the project or the zone administrator");
        }
        ObjectNode patch = Json.object();
        patch.putObject("spec").put(ProjectTrust.FIELD, tier.word());
        JsonNode written = api.mergePatch(ApiPaths.project(name), patch);
        if (tierOf(written) != tier) {
            throw new StateMeshException(
                    ClientErrors.NOT_INSTALLED,
                    "The zone runs an earlier version of StateMesh, which has no trust tiers.",
                    "upgrade the zone");
        }
        return written;
    }

    static TrustTier tierOf(JsonNode project) {
        return TrustTier.parse(project.path("spec").path(ProjectTrust.FIELD).asText())
                .orElse(TrustTier.VOUCHED);
    }

    static final class TierConverter implements ITypeConverter<TrustTier> {
        @Override
        public TrustTier convert(String word) {
            return TrustTier.parse(word)
                    .orElseThrow(() -> new TypeConversionException(
                            "'" + word + "' is not a trust tier; use vouched, measured or probation"));
        }
    }
}
