// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import net.statemesh.api.Informers;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.cache.ChangeHandler;

/** Projects with ten applications each. An application has one replica, a Service and a generated host name. */
final class Customers implements AutoCloseable {
    static final int PORT = 8000;
    static final int APPLICATIONS_PER_PROJECT = 10;

    private static final String PREFIX = "customer-";
    private static final int TIMEOUT_MINUTES = 10;
    private static final ApplicationSpec SPEC = ApplicationSpec.of(ContainerSpec.of("web", "simulated:1")
                    .withPorts(List.of(PortSpec.tcp(PORT)))
                    .withResources(ComputeResources.exactly(new Quantity("100m"), new Quantity("128Mi"))))
            .entrypoints(List.of(Entrypoint.toPort(PORT)))
            .build();

    private final KubernetesClient client;
    private final Map<String, CompletableFuture<String>> awaited = new ConcurrentHashMap<>();
    private final SharedIndexInformer<Application> applications;
    private final SharedIndexInformer<Project> projects;
    private int count;

    Customers(KubernetesClient client) {
        this.client = client;
        applications = client.resources(Application.class).inAnyNamespace().inform();
        applications.addEventHandler(ChangeHandler.of(this::changed, _ -> {}));
        projects = client.resources(Project.class).inform();
        projects.addEventHandler(ChangeHandler.of(this::changed, _ -> {}));
    }

    int count() {
        return count;
    }

    /** Deploys projects until there are that many ready applications, and returns the name of the last project. */
    String growTo(int wanted) {
        return grow(wanted, this::addProject);
    }

    /** The same with copies. Each is awaited, so that etcd does not run ahead of the API server's watches. */
    String growTo(int wanted, ProjectCopies copies) {
        return grow(wanted, number -> {
            CompletableFuture<String> seen = expect(project(number) + "/" + application(0));
            copies.copy(number);
            seen.join();
        });
    }

    private String grow(int wanted, IntConsumer addProject) {
        int last = wanted / APPLICATIONS_PER_PROJECT;
        Parallel.forEach(count / APPLICATIONS_PER_PROJECT, last, number -> {
            addProject.accept(number);
            if ((number + 1) % 50 == 0) {
                System.err.println(
                        "bench: about " + (number + 1) * APPLICATIONS_PER_PROJECT + " applications are ready");
            }
        });
        count = wanted;
        return project(last - 1);
    }

    /** Lists the URL of each ready application. A watch that resumes within the transaction of a copy misses the rest of it, so this reads them again. */
    List<String> readyUrls() {
        try (SharedIndexInformer<Application> fresh = Informers.lean(
                        client.resources(Application.class).inAnyNamespace())
                .run()) {
            return fresh.getStore().list().stream()
                    .filter(application ->
                            application.getMetadata().getNamespace().startsWith(PREFIX))
                    .map(application -> Objects.requireNonNullElse(application.getStatus(), ApplicationStatus.NONE))
                    .filter(status -> status.readyReplicas() > 0)
                    .map(status -> status.urls().getFirst())
                    .toList();
        }
    }

    /** Returns the URL of a new application once its replica is ready. */
    String deploy(String project, String name) {
        return start(project, name).join();
    }

    private void addProject(int number) {
        Project project = new Project();
        project.setMetadata(new ObjectMetaBuilder().withName(project(number)).build());
        project.setSpec(ProjectSpec.ownedBy("owner"));
        CompletableFuture<String> ready = expect(project(number));
        client.resource(project).create();
        ready.join();
        IntStream.range(0, APPLICATIONS_PER_PROJECT)
                .mapToObj(each -> start(project(number), application(each)))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private CompletableFuture<String> start(String project, String name) {
        Application application = new Application();
        application.setMetadata(
                new ObjectMetaBuilder().withNamespace(project).withName(name).build());
        application.setSpec(SPEC);
        CompletableFuture<String> ready = expect(project + "/" + name);
        client.resource(application).create();
        return ready;
    }

    private CompletableFuture<String> expect(String key) {
        return awaited.computeIfAbsent(key, _ -> new CompletableFuture<>())
                .orTimeout(TIMEOUT_MINUTES, TimeUnit.MINUTES);
    }

    private void changed(Application application) {
        ApplicationStatus status = Objects.requireNonNullElse(application.getStatus(), ApplicationStatus.NONE);
        if (status.readyReplicas() > 0 && !status.urls().isEmpty()) {
            reached(
                    application.getMetadata().getNamespace() + "/"
                            + application.getMetadata().getName(),
                    status.urls().getFirst());
        }
    }

    private void changed(Project project) {
        if (project.getStatus() != null) {
            reached(project.getMetadata().getName(), "");
        }
    }

    private void reached(String key, String value) {
        CompletableFuture<String> ready = awaited.remove(key);
        if (ready != null) {
            ready.complete(value);
        }
    }

    static String project(int number) {
        return PREFIX + number;
    }

    static String application(int number) {
        return "app-" + number;
    }

    @Override
    public void close() {
        applications.close();
        projects.close();
    }
}
