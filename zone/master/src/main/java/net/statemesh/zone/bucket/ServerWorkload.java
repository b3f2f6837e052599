// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.SecretData;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.application.Revision;
import net.statemesh.zone.plan.bucket.ServerBlueprint;

/** The Application and the token of a project's object server. */
record ServerWorkload(KubernetesClient client, ZoneCache cache, String project) {
    Optional<Application> application() {
        return Optional.ofNullable(cache.applications().getIndexer().getByKey(key().toString()));
    }

    boolean hasPods() {
        return !cache.podsOfApplication(key()).isEmpty();
    }

    /** Returns the address of the ready replica. The address of a dead node's pod is not used. */
    Optional<InetAddress> readyAddress() {
        return cache.podsOfApplication(key()).stream()
                .filter(pod -> !pod.isMarkedForDeletion() && StatusConditions.isReady(pod))
                .filter(pod -> !List.of(NodeLife.DEAD, NodeLife.LOST, NodeLife.GONE)
                        .contains(NodeLife.of(cache.nodes()
                                .getIndexer()
                                .getByKey(pod.getSpec().getNodeName()))))
                .flatMap(pod -> Stream.ofNullable(pod.getStatus().getPodIP()))
                .map(InetAddress::ofLiteral)
                .findFirst();
    }

    /** Returns the URL of the Service. With an IP address instead of a name, every SDK uses path-style requests. */
    Optional<String> internalEndpoint() {
        return Optional.ofNullable(cache.services().getIndexer().getByKey(key().toString()))
                .map(service -> service.getSpec().getClusterIP())
                .map(ServerClient::url);
    }

    /** Returns the token that authenticates the master, and creates it if it is missing or malformed. */
    String token() {
        Secret present = client.secrets()
                .inNamespace(project)
                .withName(ObjectServerNames.NAME)
                .get();
        if (present != null && RandomKeys.isSecret(SecretData.entry(present, ServerBlueprint.TOKEN_KEY))) {
            return SecretData.entry(present, ServerBlueprint.TOKEN_KEY);
        }
        String token = RandomKeys.secret();
        client.resource(new SecretBuilder()
                        .withMetadata(present == null ? metadata() : present.getMetadata())
                        .withData(SecretData.encode(Map.of(ServerBlueprint.TOKEN_KEY, token)))
                        .build())
                .createOr(NonDeletingOperation::update);
        return token;
    }

    void apply(String image, String host, List<Bucket> buckets, String token) {
        String tokenId = HexFormat.of().formatHex(Revision.sha256(token.getBytes(StandardCharsets.UTF_8)), 0, 4);
        Application wanted = new Application();
        wanted.setSpec(ServerBlueprint.spec(image, host, buckets, tokenId));
        Application current = application().orElse(null);
        if (current == null) {
            wanted.setMetadata(metadata());
            client.resource(wanted).create();
        } else if (!wanted.getSpec().equals(current.getSpec())) {
            wanted.setMetadata(current.getMetadata());
            client.resource(wanted).update();
        }
    }

    /** The Application goes last, because it is what reminds a later leader of this project. */
    void delete() {
        client.secrets().inNamespace(project).withName(ObjectServerNames.NAME).delete();
        application().ifPresent(application -> ExactDeletion.delete(client, application));
    }

    private ObjectMeta metadata() {
        return new ObjectMetaBuilder()
                .withNamespace(project)
                .withName(ObjectServerNames.NAME)
                .addToLabels(ObjectServerNames.LABEL, "true")
                .build();
    }

    private ObjectKey key() {
        return new ObjectKey(project, ObjectServerNames.NAME);
    }
}
