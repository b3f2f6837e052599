// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.Objects;
import java.util.Set;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.template.Template;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.cli.template.TemplateInstance;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code templates deploy}. */
@Command(
        description = "Deploying under the same name again updates the instance, and keeps its secrets and volumes.",
        footerHeading = "%nExamples:%n",
        footer = {"  statemesh templates deploy ghost blog --dry-run", "  statemesh templates deploy ghost blog"})
public final class DeployTemplate extends ProjectVerb {
    @Parameters(index = "0", paramLabel = "TEMPLATE", description = "Name of the template.")
    private String templateName = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Name of the instance (default: that of the template).")
    private @Nullable String name;

    @Option(names = "--dry-run", description = "Validate and print the plan, without changing anything.")
    private boolean dryRun;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public DeployTemplate(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Template template = new TemplateCatalog(api).find(templateName);
        String instance = Objects.requireNonNullElse(name, templateName);
        DeployRequest request = TemplateInstance.request(api, project, template, instance)
                .with(new DeployOptions(false, wait.wanted(), wait.timeout(), Set.of()));
        Deployer deployer = new BuildFlags().deployer(session, api, project, false);
        new DeployReport(session.console(), output.format(), dryRun)
                .print(dryRun ? deployer.plan(request) : deployer.deploy(request));
        template.notes().lines().forEach(session.console()::progress);
        if (!dryRun && !template.secrets().isEmpty()) {
            session.console().progress("To see the generated secrets: statemesh templates secrets " + instance);
        }
        return 0;
    }
}
