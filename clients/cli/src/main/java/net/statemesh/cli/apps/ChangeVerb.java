// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.application.Phase;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Authorship;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.application.UrlCheck;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.deploy.QuotaCheck;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Mixin;

/**
 * The base of commands that patch an application's spec and, unless {@code --no-wait} is given, wait for its rollout
 * and URL. They refuse applications that the master manages. The patch has no {@code resourceVersion}, so the last
 * writer wins. {@link #wanted} and {@link #done} receive the patched application.
 */
abstract class ChangeVerb implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ApplicationName name = new ApplicationName();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    ChangeVerb(Session session) {
        this.session = session;
    }

    /** Validates the change and returns the spec fields to set, or an empty object if nothing would change. */
    abstract ObjectNode patchOf(ApplicationView application);

    /** Returns the phase to wait for. */
    abstract Phase wanted(ApplicationView application);

    /** Describes the change, such as {@code scaled to 3 replicas}. */
    abstract String done(ApplicationView application);

    /** Whether the change has done its job even if billing has paused the project, so that no replica starts. */
    boolean succeedsWhilePaused(ApplicationView before, ApplicationView after) {
        return false;
    }

    private ApplicationView awaited(Applications applications, ApplicationView before, ApplicationView after) {
        long generation = after.object().at("/metadata/generation").asLong();
        try {
            return new Rollout(applications, new ConsoleListener(session.console()))
                    .await(after.name(), generation, wanted(after), wait.timeout());
        } catch (StateMeshException e) {
            if (!e.code().equals(BillingErrors.PAUSED) || !succeedsWhilePaused(before, after)) {
                throw e;
            }
            session.console().progress("  ! The project is still paused. 'statemesh bill' shows how to resume it.");
            return applications.find(after.name());
        }
    }

    private static ObjectNode signed(ObjectNode spec, ApiClient api) {
        ObjectNode patch = object();
        patch.set("spec", spec);
        Authorship.sign(patch, api);
        return patch;
    }

    /** Throws if a start or a scaling exceeds the quota or the spend limit. Low funds cause only a warning. */
    private void admit(Applications applications, ApplicationView before, ObjectNode patch) {
        if (Stream.of("stopped", "replicas", "autoscaling").noneMatch(patch::has)) {
            return;
        }
        ObjectNode after = before.object().deepCopy();
        after.withObject("/spec").setAll(patch);
        new QuotaCheck(applications, new ConsoleListener(session.console())).require(Stream.of(after));
        new CostEstimate(applications.api(), applications.project())
                .admit(List.of(Statuses.spec(before.object())), List.of(Statuses.spec(after)))
                .ifPresent(warning -> session.console().progress("  ! " + warning));
    }

    static ObjectNode object() {
        return Json.object();
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            Applications applications = new Applications(api, project.name(session));
            ApplicationView before = applications.find(name.value());
            ManagedApplications.rejectChange(before.object());
            ObjectNode patch = patchOf(before);
            admit(applications, before, patch);
            JsonNode written = patch.isEmpty()
                    ? before.object()
                    : api.mergePatch(ApiPaths.application(applications.project(), before.name()), signed(patch, api));
            ApplicationView after = ApplicationView.of(written);
            session.console().progress(after.name() + "  " + (patch.isEmpty() ? "unchanged: " : "") + done(after));
            if (wait.wanted()) {
                after = awaited(applications, before, after);
                UrlCheck.await(session.firstAnswer(), after, new ConsoleListener(session.console()), wait.timeout());
                session.console().done(after.phaseOrPending() + "  " + after.ready() + " replicas");
            }
            if (output.format().isDocument()) {
                session.console().result(Documents.text(after.document(), output.format()));
            }
        }
        return 0;
    }
}
