// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.SelfReviews;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.login.Caller;
import net.statemesh.console.zone.ZoneAccess;

/** Plans and changes a project's applications. Each request has a client with only the caller's token. */
public final class DeployRoutes {
    private static final Pattern PATH =
            Pattern.compile("/api/projects/(?<project>[a-z0-9-]{1,63})/(?<verb>plan|deploy|templates|backup-key)");
    private static final int MAX_NOTES = 1_000;

    private final DeploySlots plans = new DeploySlots("plans", 4, 8);
    private final DeploySlots changes = new DeploySlots("deploys", 4, 32);
    private final ZoneAccess zone;

    public DeployRoutes(ZoneAccess zone) {
        this.zone = zone;
    }

    public static boolean handles(String path) {
        return PATH.matcher(path).matches();
    }

    public void serve(Exchange exchange, Caller caller) {
        Matcher path = PATH.matcher(exchange.path());
        if (!path.matches() || !exchange.method().equals(methodOf(path.group("verb")))) {
            throw ConsoleErrors.notFound("such path");
        }
        String project = path.group("project");
        Consumer<ApiClient> work = switch (path.group("verb")) {
            case "plan" -> api -> plan(exchange, api, project);
            case "templates" -> api -> exchange.send(Lookups.templates(api));
            case "backup-key" -> _ -> exchange.send(Lookups.backupKey(exchange.smallJson()));
            default -> api -> deploy(exchange, api, project);
        };
        boolean writes = path.group("verb").equals("deploy");
        (writes ? changes : plans).run(caller.name(), () -> {
            try (ApiClient api = zone.as(caller.name(), caller.token())) {
                requireDeveloper(api, caller, project);
                work.accept(api);
            }
        });
    }

    private static String methodOf(String verb) {
        return verb.equals("templates") ? "GET" : "POST";
    }

    /**
     * The API server checks each write again. This check keeps unauthorized users from having files parsed, and does
     * not reveal whether the project exists.
     */
    private static void requireDeveloper(ApiClient api, Caller caller, String project) {
        if (!new SelfReviews(api).may("patch", "applications", project, "")) {
            throw new StateMeshException(
                    ConsoleErrors.FORBIDDEN,
                    "'" + caller.name() + "' may not change the applications of project '" + project + "'.",
                    "ask an owner of the project for the role developer");
        }
    }

    private static void plan(Exchange exchange, ApiClient api, String project) {
        ArrayNode notes = Json.MAPPER.createArrayNode();
        DeployListener listener = new DeployListener() {
            @Override
            public void progress(String line) {
                if (notes.size() < MAX_NOTES) {
                    notes.add(line);
                }
            }

            @Override
            public void done(String line) {
                progress(line);
            }
        };
        ObjectNode plan = Deployer.inServer(api, project, listener)
                .plan(DeployBody.parse(exchange.json()).request(api, project))
                .document();
        exchange.send(plan.set("notes", notes));
    }

    private static void deploy(Exchange exchange, ApiClient api, String project) {
        DeployBody.Order order = DeployBody.parse(exchange.json());
        ProgressStream.serve(
                exchange, listener -> order.deploy(api, project, listener).document());
    }
}
