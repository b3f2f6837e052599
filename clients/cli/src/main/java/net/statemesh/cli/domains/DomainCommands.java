// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import static net.statemesh.cli.CommandEntry.leaf;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Listing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh domains}. */
public final class DomainCommands {
    private DomainCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "domains",
                "Manage custom domains and their certificates.",
                leaf("add", "Add a custom domain and print the DNS records it needs.", Add::new),
                leaf("check", "Check a domain's DNS records now and wait for its certificate.", Check::new),
                leaf("list", "List the domains of a project.", ListAll::new),
                leaf("remove", "Remove a custom domain.", Remove::new));
    }

    private abstract static class Verb extends ProjectVerb {
        Verb(Session session) {
            super(session);
        }

        abstract void run(ProjectDomains domains);

        @Override
        protected final int runIn(ApiClient api, String project) {
            run(new ProjectDomains(api, project));
            return 0;
        }

        final void show(DomainView domain) {
            if (output.format().isDocument()) {
                session.console().result(Documents.text(domain.document(), output.format()));
            } else {
                session.console().done(domain.name() + "  " + domain.phase().toLowerCase(Locale.ROOT));
                domain.findings().forEach(session.console()::result);
            }
        }
    }

    private static final class Add extends Verb {
        @Parameters(paramLabel = "DOMAIN", description = "Domain name, such as www.shop.example.")
        private String name = "";

        @Option(
                names = "--app",
                paramLabel = "NAME",
                description = "Application to serve on the domain (default: the project's only application).")
        private @Nullable String application;

        @Option(
                names = "--no-app",
                description =
                        "Only verify the domain, so that the project's Ingresses and Gateway API routes can use it as a host.")
        private boolean withoutApplication;

        @Option(
                names = "--bucket",
                paramLabel = "NAME",
                description = "Bucket whose website to serve on the domain, instead of an application.")
        private @Nullable String bucket;

        Add(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            if (withoutApplication && application != null) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "--app and --no-app cannot be used together.",
                        "omit --no-app: Ingresses can also use a domain that serves an application");
            }
            if (bucket != null && application != null) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "--app and --bucket cannot be used together.",
                        "add one domain for the application, and another for the bucket");
            }
            DomainView added = domains.add(
                    name, withoutApplication || bucket != null ? "" : domains.applicationOf(application), bucket);
            show(added);
            if (!added.serves()) {
                session.console()
                        .progress(
                                "  The zone keeps checking the domain. To see its progress, run: statemesh domains check "
                                        + added.name());
            }
        }
    }

    private static final class Check extends Verb {
        @Parameters(paramLabel = "DOMAIN", description = "Domain name.")
        private String name = "";

        @Mixin
        private final WaitOptions wait = new WaitOptions();

        Check(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            DomainView domain = domains.check(name, wait.wanted() ? wait.timeout() : Duration.ZERO);
            if (!domain.serves()) {
                throw new StateMeshException(
                        DomainErrors.NOT_SERVING,
                        "'" + domain.name() + "' is not serving yet: its phase is "
                                + domain.phase().toLowerCase(Locale.ROOT) + ".",
                        domain.findings(),
                        List.of(
                                "after changing a record, wait for its previous TTL to expire, then run: statemesh domains check "
                                        + domain.name()));
            }
            show(domain);
        }
    }

    private static final class ListAll extends Verb {
        ListAll(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            new Listing<DomainView>(
                            List.of(
                                    Listing.Column.of("DOMAIN", DomainView::name),
                                    Listing.Column.of("APPLICATION", DomainView::target),
                                    Listing.Column.of("PHASE", DomainView::phase),
                                    Listing.Column.of("CERTIFIED UNTIL", DomainView::certificateUntil),
                                    Listing.Column.of(
                                            "NEEDS",
                                            domain -> domain.findings().stream()
                                                    .findFirst()
                                                    .orElse("-"))),
                            DomainView::name,
                            DomainView::document)
                    .print(
                            domains.all(),
                            output.format(),
                            session.console(),
                            "No domains. Add one with: statemesh domains add DOMAIN --app NAME");
        }
    }

    private static final class Remove extends Verb {
        @Parameters(paramLabel = "DOMAIN", description = "Domain name.")
        private String name = "";

        Remove(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            session.console().done(domains.remove(name) + "  removed; you can now delete its DNS records");
        }
    }
}
