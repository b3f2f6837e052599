// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.text.Nearest;
import net.statemesh.machine.Json;

/** The buckets of a project, through the API. */
public record ProjectBuckets(ApiClient api, String project) {
    public String path() {
        return "/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(project) + "/buckets";
    }

    public String path(String name) {
        return path() + "/" + ApiPaths.encode(name);
    }

    public List<BucketView> all() {
        List<BucketView> all = api.list(path()).stream().map(BucketView::new).toList();
        if (all.isEmpty()) {
            Projects.require(api, project);
        }
        return all;
    }

    public BucketView find(String name) {
        return Optional.of(name)
                .filter(Hostnames::isDnsName)
                .flatMap(_ -> api.find(path(name)))
                .map(BucketView::new)
                .orElseThrow(() -> new StateMeshException(
                        BucketErrors.NOT_FOUND,
                        "Project '" + project + "' has no bucket '" + name + "'.",
                        Nearest.didYouMean(
                                name, all().stream().map(BucketView::name).toList()),
                        List.of("statemesh buckets list")));
    }

    public BucketView create(String name, ObjectNode spec) {
        ObjectNode bucket =
                Json.object().put("apiVersion", ApiGroup.API_VERSION).put("kind", "Bucket");
        bucket.putObject("metadata").put("name", name);
        return new BucketView(api.create(path(), bucket.set("spec", spec)));
    }

    /**
     * Applies a merge patch of the spec, which {@code change} derives from the latest state, again after each conflict.
     */
    public BucketView change(String name, BiConsumer<BucketView, ObjectNode> change) {
        return Conflicts.retry(() -> {
            BucketView current = find(name);
            ObjectNode patch = Json.object();
            patch.putObject("metadata")
                    .set("resourceVersion", current.document().at("/metadata/resourceVersion"));
            change.accept(current, patch.putObject("spec"));
            return new BucketView(api.mergePatch(path(name), patch));
        });
    }

    /** Asks the master for a new status, because the last one can be seconds old. */
    public void requestRefresh(String name) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations")
                .put(Bucket.REFRESH, UUID.randomUUID().toString());
        api.mergePatch(path(name), patch);
    }

    /** Tells the zone not to keep the key's present credentials for the sake of mounts. */
    public void markLeaked(String name, String key) {
        String path = ApiPaths.secrets(project) + "/" + BucketSecret.name(name, key);
        ObjectNode patch = Json.object();
        patch.putObject("metadata").putObject("annotations").put(BucketSecret.LEAKED, "true");
        api.find(path).ifPresent(_ -> api.mergePatch(path, patch));
    }

    /** Omits terminating pods and the replicas of applications, which the zone waits for itself. */
    public Dependents dependents() {
        return ProjectDependents.read(api, project).withoutReplicas();
    }

    public Dependents visibleDependents() {
        return ProjectDependents.visible(api, project).withoutReplicas();
    }

    public static BucketKey key(BucketView bucket, String name) {
        return bucket.spec()
                .key(name)
                .orElseThrow(() -> new StateMeshException(
                        BucketErrors.NOT_FOUND,
                        "The bucket '" + bucket.name() + "' has no key '" + name + "'.",
                        "statemesh buckets keys " + bucket.name()));
    }
}
