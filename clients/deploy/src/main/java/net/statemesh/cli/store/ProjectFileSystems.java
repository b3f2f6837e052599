// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.dependents.BucketFolder;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.text.Nearest;
import net.statemesh.machine.Json;

/** The file systems of a project, through the API. */
public record ProjectFileSystems(ApiClient api, String project) {
    public String path() {
        return collection("filesystems");
    }

    public String path(String name) {
        return path() + "/" + ApiPaths.encode(name);
    }

    private String bucketPath(String name) {
        return collection("buckets") + "/" + FileSystemNames.service(name);
    }

    private String collection(String resource) {
        return "/apis/" + ApiGroup.API_VERSION + "/namespaces/" + ApiPaths.encode(project) + "/" + resource;
    }

    public List<FileSystemView> all() {
        List<FileSystemView> all =
                api.list(path()).stream().map(FileSystemView::new).toList();
        if (all.isEmpty()) {
            Projects.require(api, project);
        }
        return all;
    }

    public Optional<FileSystemView> lookUp(String name) {
        return Optional.of(name)
                .filter(Hostnames::isDnsLabel)
                .flatMap(_ -> api.find(path(name)))
                .map(FileSystemView::new);
    }

    public FileSystemView find(String name) {
        return lookUp(name)
                .orElseThrow(() -> new StateMeshException(
                        FileSystemErrors.NOT_FOUND,
                        "Project '" + project + "' has no file system '" + name + "'.",
                        Nearest.didYouMean(
                                name, all().stream().map(FileSystemView::name).toList()),
                        List.of("statemesh files list")));
    }

    public FileSystemView findReady(String name) {
        FileSystemView fileSystem = find(name);
        if (!fileSystem.isReady()) {
            throw new StateMeshException(
                    FileSystemErrors.UNAVAILABLE,
                    "The file system '" + name + "' is not ready.",
                    List.of(fileSystem.state()),
                    List.of("statemesh files info " + name));
        }
        return fileSystem;
    }

    /** Returns the decoded entries of a Secret of the project. */
    public Optional<Map<String, String>> secret(String name) {
        return api.find(secretPath(name))
                .map(secret -> secret.path("data")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                entry -> new String(
                                        Base64.getDecoder()
                                                .decode(entry.getValue().asText()),
                                        UTF_8))));
    }

    /** Creates the Secret with the passphrase and the bucket keys, or changes some of its entries. */
    public void storeKeys(String name, Map<String, String> entries) {
        String secretName = FileSystemNames.keysSecret(name);
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", secretName).putObject("labels").put(FileSystemNames.LABEL, name);
        entries.forEach((key, value) ->
                secret.withObjectProperty("data").put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
        if (api.find(secretPath(secretName)).isPresent()) {
            api.mergePatch(secretPath(secretName), secret);
        } else {
            api.create(ApiPaths.secrets(project), secret);
        }
    }

    public void deleteKeys(String name) {
        String path = secretPath(FileSystemNames.keysSecret(name));
        api.find(path).ifPresent(_ -> api.delete(path));
    }

    private String secretPath(String name) {
        return ApiPaths.secrets(project) + "/" + name;
    }

    /** Returns the Bucket that the master has created for this name. It can outlive the file system. */
    public Optional<JsonNode> zoneBucket(String name) {
        return api.find(bucketPath(name))
                .filter(bucket -> bucket.at("/metadata/labels")
                        .path(FileSystemNames.LABEL)
                        .asText()
                        .equals(name));
    }

    public void destroyZoneBucket(String name) {
        if (zoneBucket(name).isPresent()) {
            ObjectNode patch = Json.object();
            patch.putObject("spec").put("deleteObjects", true);
            api.mergePatch(bucketPath(name), patch);
            api.delete(bucketPath(name));
        }
    }

    public ProjectVolumes volumes() {
        return new ProjectVolumes(api, project);
    }

    public Optional<VolumeView> metadataVolume(String name) {
        return volumes().all().stream()
                .filter(volume -> !volume.isDeleted() && volume.name().equals(FileSystemNames.metadataClaim(name)))
                .findFirst();
    }

    /** Returns the names of the claims that this file system serves. */
    public List<String> claims(String name) {
        return dependents().claimsOf(name);
    }

    public Dependents dependents() {
        return ProjectDependents.read(api, project);
    }

    /**
     * Returns the URL at which pods reach a folder. They cannot always resolve the public endpoint of the project's own
     * object server, and its traffic would be charged.
     */
    public String fromPods(String url) {
        return dependents()
                .folder(url)
                .filter(BucketFolder::isInProject)
                .filter(folder -> api.find(collection("buckets") + "/" + folder.bucket())
                        .map(bucket -> bucket.path("status"))
                        .filter(status -> status.path("backend").asText().equals("Zone"))
                        .filter(status -> url.startsWith(status.path("endpoint").asText() + "/"))
                        .isPresent())
                .map(folder -> "http://" + ObjectServerNames.NAME + ":" + ObjectServerNames.PORT + "/" + folder.bucket()
                        + folder.folder())
                .orElse(url);
    }

    private String pods() {
        return "/api/v1/namespaces/" + ApiPaths.encode(project) + "/pods";
    }

    /** Waits until the file system is ready or has failed, and shows its progress. */
    public FileSystemView await(String name, Duration timeout, DeployListener listener) {
        AtomicReference<String> shown = new AtomicReference<>("");
        return new ObjectStates(api, path(), name)
                .await(timeout, found -> {
                    FileSystemView current = found.map(FileSystemView::new).orElseGet(() -> find(name));
                    if (current.isObserved()
                            && (current.isReady() || current.status().phase() == FileSystemStatus.Phase.FAILED)) {
                        return Optional.of(current);
                    }
                    String message = current.status().message();
                    if (current.isObserved() && message != null && !message.equals(shown.getAndSet(message))) {
                        listener.progress("  " + message);
                    }
                    return Optional.<FileSystemView>empty();
                })
                .orElseThrow(() -> timedOut(name, timeout, String.valueOf(shown.get())));
    }

    /** Deletes the resource, and waits until its service has exited. */
    public void remove(String name, Duration timeout) {
        List<JsonNode> replicas = api.list(ApiPaths.replicas(project, FileSystemNames.service(name)));
        Optional<JsonNode> service = api.find(ApiPaths.application(project, FileSystemNames.service(name)))
                .filter(application -> application.at("/metadata/labels").has(FileSystemNames.LABEL));
        Optional<JsonNode> resource = api.find(path(name));
        api.delete(path(name));
        resource.ifPresent(deleted -> awaitGone(name, path(), deleted, timeout));
        if (service.isPresent()) {
            awaitGone(name, ApiPaths.applications(project), service.get(), timeout);
            replicas.forEach(pod -> awaitGone(name, pods(), pod, timeout));
        }
    }

    private void awaitGone(String name, String collection, JsonNode object, Duration timeout) {
        var _ = new ObjectStates(api, collection, object.at("/metadata/name").asText())
                .await(timeout, found -> Optional.of(true).filter(_ -> found.isEmpty()))
                .orElseThrow(() -> timedOut(name, timeout, "The metadata service is still stopping."));
    }

    private static StateMeshException timedOut(String name, Duration timeout, String state) {
        return new StateMeshException(
                FileSystemErrors.TIMEOUT,
                "The change of '" + name + "' is not complete after " + timeout.toSeconds()
                        + " s. It continues in the background.",
                state.isEmpty() ? List.of() : List.of(state),
                List.of("statemesh files info " + name, "statemesh explain " + FileSystemNames.service(name)));
    }
}
