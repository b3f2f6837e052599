// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.ManagedApplications;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.compose.Stack;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.deploy.TemplateSecret;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;

/** Deletes applications, including the services of a compose project or of a template's instance. */
public record ApplicationDeletion(Applications applications) {
    /**
     * What is deleted besides the applications.
     *
     * @param wholeStack whether the other services of their compose projects or template instances are deleted too
     * @param withStorage whether the volumes and compose file systems that nothing else uses are deleted too
     * @param timeout for each step; with zero, the operation does not wait until the applications are gone
     */
    public record Options(boolean wholeStack, boolean withStorage, Duration timeout) {}

    /** The result names the deleted applications. */
    public Operation<List<String>> plan(List<ApplicationView> named, Options options) {
        List<ApplicationView> siblings = siblingsOf(named);
        List<ApplicationView> targets = Stream.concat(
                        named.stream(), options.wholeStack() ? siblings.stream() : Stream.empty())
                .collect(Collectors.toMap(ApplicationView::name, each -> each, (first, _) -> first, LinkedHashMap::new))
                .values()
                .stream()
                .toList();
        OperationPlan.Builder plan = OperationPlan.asking(question(targets, options.withStorage()));
        for (ApplicationView application : targets) {
            ManagedApplications.rejectChange(application.object());
            applications.api().checkDeletion(pathOf(application));
            describe(application, plan);
        }
        if (!options.wholeStack() && !siblings.isEmpty()) {
            plan.stays("The stack keeps its "
                    + Sentences.named(
                            "service",
                            siblings.stream().map(ApplicationView::name).toList()) + ".");
        }
        targets.stream()
                .map(ApplicationDeletion::stackOf)
                .filter(stack -> stack.startsWith(TemplateSecret.STACK_PREFIX))
                .distinct()
                .forEach(stack -> plan.stays(
                        "The generated passwords of '" + stack.substring(TemplateSecret.STACK_PREFIX.length())
                                + "' stay, because its data needs them."));
        ApplicationStores stores = new ApplicationStores(applications, targets, options);
        stores.describe(plan);
        return new Operation<>(plan.build(), listener -> {
            delete(targets, options.timeout(), listener);
            stores.clear(listener);
            return targets.stream().map(ApplicationView::name).toList();
        });
    }

    private void describe(ApplicationView application, OperationPlan.Builder plan) {
        String name = application.name();
        plan.changes("The application '" + name
                + "' is deleted with its releases and secret variables. They cannot be brought back.");
        plan.stops("The replicas of '" + name + "' stop"
                + (application.urls().isEmpty() ? "." : ", and " + application.url() + " no longer responds."));
        new Attachments(applications.api(), applications.project()).describe(application, plan);
    }

    private void delete(List<ApplicationView> targets, Duration timeout, DeployListener listener) {
        targets.forEach(application -> applications.api().delete(pathOf(application)));
        try {
            if (timeout.isPositive()) {
                Rollout rollout = new Rollout(applications, listener);
                targets.forEach(application -> rollout.awaitGone(application.name(), timeout));
            }
        } finally {
            // A second attempt would no longer find the applications.
            targets.forEach(application -> Deployer.deleteBelongings(applications, application));
        }
        targets.forEach(application -> listener.done("deleted  " + application.name()));
    }

    /** The other applications of the same stacks. */
    private List<ApplicationView> siblingsOf(List<ApplicationView> named) {
        List<String> names = named.stream().map(ApplicationView::name).toList();
        List<String> stacks = named.stream()
                .map(ApplicationDeletion::stackOf)
                .filter(stack -> !stack.isEmpty())
                .toList();
        return stacks.isEmpty()
                ? List.of()
                : applications.all().stream()
                        .filter(other -> stacks.contains(stackOf(other)) && !names.contains(other.name()))
                        .toList();
    }

    /** The name of the compose project or the template's instance, or an empty string. */
    static String stackOf(ApplicationView application) {
        return application.object().at("/metadata/labels").path(Stack.LABEL).asText();
    }

    private String pathOf(ApplicationView application) {
        return ApiPaths.application(applications.project(), application.name());
    }

    private String question(List<ApplicationView> targets, boolean withStorage) {
        List<String> parts = targets.stream()
                .map(app -> "'" + app.name() + "' (" + Words.count(app.readyReplicas(), "ready replica") + ")")
                .toList();
        return "Delete " + String.join(", ", parts) + " in project '" + applications.project()
                + (withStorage ? "', volumes included?" : "'?");
    }
}
