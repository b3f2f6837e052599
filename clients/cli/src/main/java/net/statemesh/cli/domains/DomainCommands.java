// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import static net.statemesh.cli.CommandEntry.leaf;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code statemesh domains}. */
public final class DomainCommands {
    private DomainCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "domains",
                "Reach applications under names of your own.",
                leaf("add", "Give an application a domain, and say which records that needs.", Add::new),
                leaf("check", "Say which record is missing, or wait until the domain serves.", Check::new),
                leaf("list", "List the domains of a project.", ListAll::new),
                leaf("remove", "Take a domain away, with its certificate.", Remove::new));
    }

    /** What the verbs share. */
    @Command(mixinStandardHelpOptions = true)
    private abstract static class Verb implements Callable<Integer> {
        final Session session;

        @Mixin
        final OutputOption output = new OutputOption();

        @Mixin
        private final ProjectOption project = new ProjectOption();

        Verb(Session session) {
            this.session = session;
        }

        abstract void run(ProjectDomains domains);

        @Override
        public final Integer call() {
            try (ApiClient api = session.api()) {
                run(new ProjectDomains(api, project.name(session)));
            }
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
        @Parameters(paramLabel = "DOMAIN", description = "For example shop.example.")
        private String name = "";

        @Option(
                names = "--app",
                paramLabel = "NAME",
                description = "The application (default: the project's only one).")
        private @Nullable String application;

        Add(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            DomainView added = domains.add(name, application);
            show(added);
            if (!added.serves()) {
                session.console()
                        .progress(
                                "  the zone goes on by itself; to follow it: statemesh domains check " + added.name());
            }
        }
    }

    private static final class Check extends Verb {
        @Parameters(paramLabel = "DOMAIN", description = "One of statemesh domains list.")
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
                        "'" + domain.name() + "' does not serve yet: it is "
                                + domain.phase().toLowerCase(Locale.ROOT) + ".",
                        domain.findings(),
                        List.of(
                                "resolvers keep an old record for as long as its TTL says; then: statemesh domains check "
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
                                    Listing.Column.of("APPLICATION", DomainView::application),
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
                            "No domains: statemesh domains add DOMAIN --app NAME");
        }
    }

    private static final class Remove extends Verb {
        @Parameters(paramLabel = "DOMAIN", description = "One of statemesh domains list.")
        private String name = "";

        Remove(Session session) {
            super(session);
        }

        @Override
        void run(ProjectDomains domains) {
            session.console().done(domains.remove(name) + "  removed; its DNS records can go too");
        }
    }
}
