// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.templates;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.apps.DeployTemplate;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.manifest.Manifests;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.template.Template;
import net.statemesh.cli.template.TemplateCatalog;
import net.statemesh.cli.template.TemplateInstance;
import net.statemesh.cli.yaml.YamlTree;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs of {@code templates}. */
public final class TemplateCommands {
    private TemplateCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "templates",
                "Deploy well-known applications from a catalog.",
                CommandEntry.leaf("list", "List the templates of the zone.", ListTemplates::new),
                CommandEntry.leaf("show", "Print the compose file of a template.", Show::new),
                CommandEntry.leaf("deploy", "Create or update an instance of a template.", DeployTemplate::new),
                CommandEntry.leaf("secrets", "Print the generated secrets of an instance.", ShowSecrets::new),
                CommandEntry.leaf("add", "Add or replace a template, as the administrator.", Add::new),
                CommandEntry.leaf("remove", "Remove an added template. Its instances keep running.", Remove::new));
    }

    @Command(mixinStandardHelpOptions = true)
    private abstract static class CatalogVerb implements Callable<Integer> {
        private final Session session;

        CatalogVerb(Session session) {
            this.session = session;
        }

        abstract void run(TemplateCatalog catalog, Session session);

        @Override
        public final Integer call() {
            try (ApiClient api = session.api()) {
                run(new TemplateCatalog(api), session);
            }
            return 0;
        }
    }

    private static final class ListTemplates extends CatalogVerb {
        @Mixin
        private final OutputOption output = new OutputOption();

        ListTemplates(Session session) {
            super(session);
        }

        @Override
        void run(TemplateCatalog catalog, Session session) {
            List<Listing.Column<Template>> columns = List.of(
                    Listing.Column.of("NAME", Template::name), Listing.Column.of("DESCRIPTION", Template::description));
            new Listing<>(columns, Template::name, Template::document)
                    .print(catalog.all(), output.format(), session.console(), "No templates.");
        }
    }

    private static final class Show extends CatalogVerb {
        @Parameters(paramLabel = "TEMPLATE", description = "Name of the template.")
        private String name = "";

        Show(Session session) {
            super(session);
        }

        @Override
        void run(TemplateCatalog catalog, Session session) {
            catalog.find(name).text().lines().forEach(session.console()::result);
        }
    }

    private static final class Add extends CatalogVerb {
        @Parameters(index = "0", paramLabel = "TEMPLATE", description = "Name of the template.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "FILE", description = "Its compose file, or - for standard input.")
        private Path file = Path.of("-");

        Add(Session session) {
            super(session);
        }

        @Override
        void run(TemplateCatalog catalog, Session session) {
            String text = Manifests.text(file, session.environment().in(), YamlTree.MAX_CHARS);
            catalog.add(Template.parse(name, text, Manifests.source(file)))
                    .forEach(note -> session.console().progress("  ! " + note));
            session.console().done("added  template " + name);
        }
    }

    private static final class Remove extends CatalogVerb {
        @Parameters(paramLabel = "TEMPLATE", description = "Name of the template.")
        private String name = "";

        Remove(Session session) {
            super(session);
        }

        @Override
        void run(TemplateCatalog catalog, Session session) {
            catalog.remove(name);
            session.console().done("removed  template " + name);
        }
    }

    private static final class ShowSecrets extends ProjectVerb {
        @Parameters(paramLabel = "NAME", description = "Name of the instance.")
        private String name = "";

        ShowSecrets(Session session) {
            super(session);
        }

        @Override
        protected int runIn(ApiClient api, String project) {
            Map<String, String> secrets = TemplateInstance.secrets(api, project, name);
            if (output.format().isDocument()) {
                session.console().result(Documents.text(Json.tree(secrets), output.format()));
            } else {
                secrets.forEach((key, value) ->
                        session.console().result(output.format() == Format.NAME ? key : key + "=" + value));
            }
            return 0;
        }
    }
}
