// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.bucket;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.plan.bucket.BucketAddress;
import net.statemesh.zone.plan.bucket.Credentials;
import net.statemesh.zone.plan.bucket.IssuedKey;
import net.statemesh.zone.plan.files.MountSecret;

/**
 * The Secrets of a project's access keys, as they were when this was created. If one is deleted, the master can recover
 * its credentials only from a file system's copy.
 */
final class KeySecrets {
    private final KubernetesClient client;
    private final Map<String, Secret> present = new HashMap<>();

    KeySecrets(KubernetesClient client, String project) {
        this.client = client;
        client.secrets()
                .inNamespace(project)
                .withLabel(BucketSecret.LABEL)
                .list()
                .getItems()
                .forEach(secret -> present.put(secret.getMetadata().getName(), secret));
    }

    /** Returns nothing for a key that is new or rotated, or whose Secret belongs to an earlier bucket of this name. */
    Optional<Credentials> current(Bucket bucket, BucketKey key) {
        return owned(bucket, key.name())
                .filter(secret -> key.nonce().equals(nonceOf(secret)))
                .map(secret -> new Credentials(
                        SecretData.entry(secret, BucketSecret.ACCESS_KEY_ID),
                        SecretData.entry(secret, BucketSecret.SECRET_ACCESS_KEY)));
    }

    /** Returns the nonce of the credentials that are stored for a key. */
    Optional<String> nonce(Bucket bucket, String key) {
        return owned(bucket, key).map(KeySecrets::nonceOf);
    }

    /** Whether a key that the bucket's status lists has no Secret. */
    boolean isLost(Bucket bucket, BucketKey key) {
        return owned(bucket, key.name()).isEmpty()
                && bucket.state().keys().stream()
                        .anyMatch(issued -> issued.name().equals(key.name()));
    }

    boolean isLeaked(Bucket bucket, String key) {
        return owned(bucket, key)
                .map(secret -> Absent.map(secret.getMetadata().getAnnotations()).get(BucketSecret.LEAKED))
                .filter("true"::equals)
                .isPresent();
    }

    /** Writes a key's Secret again from the copy of a file system among the users. Returns false if none has one. */
    boolean restore(Bucket bucket, BucketKey key, String accessKeyId, List<Dependent> users) {
        BucketStatus status = bucket.state();
        Optional<JsonNode> copy = users.stream()
                .filter(user -> user.kind() == Dependent.Kind.FILE_SYSTEM)
                .flatMap(user -> Stream.ofNullable(client.secrets()
                        .inNamespace(bucket.getMetadata().getNamespace())
                        .withName(FileSystemNames.mountSecret(user.name()))
                        .get()))
                .map(secret -> MountSecret.access(SecretData.entry(secret, FileSystemNames.ACCESS))
                        .path("s3"))
                .filter(s3 -> s3.path("accessKey").asText().equals(accessKeyId))
                .findFirst();
        copy.ifPresent(s3 -> store(
                bucket,
                key,
                new Credentials(accessKeyId, s3.path("secretKey").asText()),
                new BucketAddress(
                        String.valueOf(status.bucketName()),
                        String.valueOf(status.endpoint()),
                        String.valueOf(status.internalEndpoint()),
                        String.valueOf(status.region()))));
        return copy.isPresent();
    }

    private Optional<Secret> owned(Bucket bucket, String key) {
        return Optional.ofNullable(present.get(BucketSecret.name(bucket.name(), key)))
                .filter(secret -> secret.hasOwnerReferenceFor(bucket));
    }

    private static String nonceOf(Secret secret) {
        return Absent.map(secret.getMetadata().getAnnotations()).getOrDefault(BucketSecret.NONCE, "");
    }

    /** Returns the names of the bucket's keys that have a Secret. */
    Stream<String> keyNames(Bucket bucket) {
        String prefix = BucketSecret.prefix(bucket.name());
        return present.keySet().stream()
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()));
    }

    IssuedKey store(Bucket bucket, BucketKey key, Credentials credentials, BucketAddress address) {
        String name = BucketSecret.name(bucket.name(), key.name());
        Secret wanted = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(bucket.getMetadata().getNamespace())
                .withName(name)
                .addToLabels(BucketSecret.LABEL, bucket.name())
                .addToAnnotations(BucketSecret.NONCE, key.nonce())
                .addToOwnerReferences(ObjectMetadata.controllerReference(bucket))
                .endMetadata()
                .withData(SecretData.encode(address.secretEntries(credentials)))
                .build();
        Secret before = present.get(name);
        if (before == null) {
            // The name is reserved. An owner who removed the label must not be able to block the revocation of other
            // keys.
            client.resource(wanted).createOr(NonDeletingOperation::update);
        } else if (current(bucket, key).isEmpty() || !wanted.getData().equals(before.getData())) {
            wanted.getMetadata().setResourceVersion(before.getMetadata().getResourceVersion());
            client.resource(wanted).update();
        }
        return new IssuedKey(bucket.name(), key, credentials);
    }

    /** Deletes the Secrets of keys that the bucket's spec no longer has. */
    void deleteRevoked(Bucket bucket) {
        keyNames(bucket)
                .filter(name -> bucket.getSpec().key(name).isEmpty())
                .flatMap(name -> Stream.ofNullable(present.get(BucketSecret.name(bucket.name(), name))))
                .forEach(secret -> ExactDeletion.delete(client, secret));
    }
}
