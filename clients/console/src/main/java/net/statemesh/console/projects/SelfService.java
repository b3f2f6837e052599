// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.SignInSetting;
import net.statemesh.api.access.SignInSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.cli.access.AuditTrail;
import net.statemesh.cli.access.Members;
import net.statemesh.cli.access.Secrets;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.operation.deletion.ProjectDeletion;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;
import net.statemesh.console.http.Permits;
import net.statemesh.console.login.Caller;
import net.statemesh.console.proxy.Fetcher;
import net.statemesh.console.zone.Changes;
import net.statemesh.console.zone.ZoneAccess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and deletes projects for users, and lets members leave. This is the only place where the console changes a
 * project with its own permissions.
 */
public final class SelfService {
    private static final Pattern NAME = Pattern.compile("(?!kube(-|$)|statemesh(-|$))[a-z]([a-z0-9-]{0,38}[a-z0-9])?");
    private static final int SUFFIX_BYTES = 3;

    /** Recent deletions are limited to this multiple of the limits on projects, because their volumes remain. */
    private static final long DELETIONS_PER_PROJECT = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Logger LOG = LoggerFactory.getLogger(SelfService.class);

    /** One at a time, because concurrent creations near a limit could all be refused. */
    private final Permits creations = new Permits(1, "new projects");

    private final ZoneAccess zone;
    private final InstantSource clock;

    public SelfService(ZoneAccess zone, InstantSource clock) {
        this.zone = zone;
        this.clock = clock;
    }

    static ObjectNode quota(SignInSettings settings) {
        return Json.object()
                .put("cpu", settings.text(SignInSetting.CPU))
                .put("memory", settings.text(SignInSetting.MEMORY))
                .put("storage", settings.text(SignInSetting.STORAGE))
                .put("pods", settings.number(SignInSetting.PODS))
                .put("applications", settings.number(SignInSetting.APPLICATIONS));
    }

    /**
     * The name gets a random suffix, unless the caller is the administrator. Users therefore cannot probe for other
     * projects, take a meaningful name, or inherit the name and cached images of a deleted project.
     */
    JsonNode create(Caller caller, ApiClient asCaller, String wanted) throws InterruptedException {
        if (!NAME.matcher(wanted).matches()) {
            throw ConsoleErrors.invalid(
                    "name",
                    "1 to 40 characters of a-z, 0-9 and -, begin with a letter, and not begin with kube- or statemesh-");
        }
        if (caller.administrator()) {
            Projects.requireNotRetired(asCaller, wanted, null);
            ObjectNode project = TokenAccounts.object(ApiGroup.API_VERSION, "Project", wanted);
            project.putObject("spec");
            asCaller.create(ApiPaths.projects(), project);
            return awaitUsable(asCaller, wanted);
        }
        SignInSettings settings = UserObjects.settings(zone.own());
        if (!settings.isOn(SignInSetting.SELF_SERVICE)) {
            throw LoginErrors.error(
                    LoginErrors.DISABLED,
                    "This zone has no self-service projects.",
                    "ask the zone administrator to run: statemesh projects create " + wanted + " --owner "
                            + caller.name());
        }
        String name = wanted + "-" + Secrets.random(SUFFIX_BYTES);
        ObjectNode project = TokenAccounts.object(ApiGroup.API_VERSION, "Project", name);
        project.withObject("/metadata/labels").put(ConsoleNames.SELF_SERVICE_LABEL, "true");
        project.putObject("spec")
                .put("displayName", wanted)
                .put("owner", caller.name())
                .set("quota", quota(settings));
        requireBilling();
        requireFewDeletions(caller, settings);
        creations.run(() -> Changes.complete(() -> {
            Changes.createWithinLimit(
                    zone.own(), ApiPaths.projects(), project, more -> requireWithinLimits(caller, settings, more));
            audit(caller, SystemNames.NAMESPACE, "create", "projects", name);
        }));
        return awaitUsable(asCaller, name);
    }

    public void delete(Caller caller, ApiClient asCaller, String name) {
        if (caller.administrator()) {
            asCaller.delete(ApiPaths.project(name));
            return;
        }
        ProjectDeletion.requireSelfService(asCaller.get(ApiPaths.project(name)), caller.name());
        Changes.complete(() -> {
            zone.own().delete(ApiPaths.project(name));
            audit(caller, SystemNames.NAMESPACE, "delete", "projects", name);
        });
    }

    /** Viewers and developers have no permission to delete their own bindings. */
    public void leave(Caller caller, ApiClient asCaller, String project) {
        Changes.complete(() -> new Members(asCaller, project)
                .leave(caller.name(), zone.own())
                .forEach(binding -> audit(caller, project, "delete", "rolebindings", binding)));
    }

    /**
     * The billing service pauses a new project until it has funds. While that service is down, the project would run
     * for free.
     */
    private void requireBilling() {
        zone.billing().ifPresent(url -> {
            if (new Fetcher(zone)
                            .get("billing service", url.resolve("/v1/zone"))
                            .statusCode()
                    != 200) {
                throw LoginErrors.error(
                        ConsoleErrors.UNAVAILABLE,
                        "No project can be created while the zone's billing service is unavailable.",
                        "try again later");
            }
        });
    }

    private static void requireNotSuspended(JsonNode project, String action) {
        if (project.at("/spec/suspension").isObject()) {
            throw LoginErrors.error(
                    ConsoleErrors.FORBIDDEN,
                    "Project '" + project.at("/metadata/name").asText() + "' is suspended, so you cannot " + action
                            + ".",
                    "ask the zone administrator");
        }
    }

    private void requireFewDeletions(Caller caller, SignInSettings settings) {
        List<String> owners = Projects.deleted(zone.own()).recentSelfServiceOwners(clock.instant());
        boolean byCaller = Collections.frequency(owners, caller.name())
                > DELETIONS_PER_PROJECT * settings.number(SignInSetting.PROJECTS_PER_USER);
        if (byCaller || owners.size() > DELETIONS_PER_PROJECT * settings.number(SignInSetting.MAX_PROJECTS)) {
            throw LoginErrors.error(
                    LoginErrors.LIMIT,
                    (byCaller ? "You" : "This zone's users") + " have deleted too many projects in the last "
                            + DeletedProjects.RECENT.toDays() + " days.",
                    "try again later, or ask the zone administrator");
        }
    }

    private void requireWithinLimits(Caller caller, SignInSettings settings, int more) {
        List<JsonNode> projects = zone.own().list(ApiPaths.projects());
        List<JsonNode> all = projects.stream()
                .filter(project -> project.at("/metadata/labels").has(ConsoleNames.SELF_SERVICE_LABEL))
                .toList();
        projects.stream()
                .filter(project -> Members.isPrimaryOwner(caller.name(), project))
                .forEach(project -> requireNotSuspended(project, "create another project"));
        int perUser = settings.number(SignInSetting.PROJECTS_PER_USER);
        if (all.stream()
                                .filter(project -> Members.isPrimaryOwner(caller.name(), project))
                                .count()
                        + more
                > perUser) {
            throw LoginErrors.error(
                    LoginErrors.LIMIT,
                    "You have reached this zone's limit of self-service projects, which is " + perUser + ".",
                    "delete one of them");
        }
        if (all.size() + more > settings.number(SignInSetting.MAX_PROJECTS)) {
            throw LoginErrors.error(
                    LoginErrors.LIMIT,
                    "This zone accepts no more self-service projects.",
                    "ask the zone administrator");
        }
    }

    /** The master reports Ready after it has granted the owner's permissions. */
    private static JsonNode awaitUsable(ApiClient asCaller, String name) throws InterruptedException {
        for (long i = 0; i < PATIENCE.dividedBy(POLL); i++) {
            if (new SelfReviews(asCaller).may("get", "projects", "", name)) {
                JsonNode project = asCaller.get(ApiPaths.project(name));
                if (project.at("/status/phase").asText().equals("Ready")) {
                    return project;
                }
            }
            Thread.sleep(POLL);
        }
        throw LoginErrors.error(
                ConsoleErrors.UNAVAILABLE,
                "Project '" + name + "' was created, but is not ready yet.",
                "reload the list of projects in a moment");
    }

    /** The API server's audit log names only the console. */
    void audit(Caller caller, String trail, String verb, String resource, String name) {
        String project = trail.equals(SystemNames.NAMESPACE) ? name : trail;
        LOG.info(
                "event=self-service-project verb={} project={} user={} resource={}",
                verb,
                project,
                caller.name(),
                resource);
        var entry = new AuditTrail.Entry(
                UUID.randomUUID().toString(), clock.instant(), caller.name(), verb, resource, name);
        try {
            Conflicts.retry(() -> {
                new AuditTrail(zone.own(), trail).append(List.of(entry));
                return entry;
            });
        } catch (StateMeshException e) {
            LOG.warn("event=audit-entry-lost project={} cause=\"{}\"", project, e.sentence());
        }
    }
}
