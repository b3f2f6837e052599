// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.ServicePod;
import net.statemesh.machine.Json;

/**
 * The Secret with which the metadata service and the nodes open a file system.
 *
 * @param version changes whenever the entries do
 */
public record MountSecret(Map<String, String> entries, String version) {
    /** Parses the entry {@link FileSystemNames#ACCESS}. A project's owner can damage it, and it is then empty. */
    public static JsonNode access(String entry) {
        return Json.treeOrMissing(entry);
    }

    /** Returns the passphrase with which the file system runs, or an empty text. */
    public String passphrase() {
        return access(entries.getOrDefault(FileSystemNames.ACCESS, ""))
                .path("passphrase")
                .asText();
    }

    /** Returns the entries that the owner's Secret must have. */
    static List<String> requiredKeys(FileSystemSpec spec) {
        List<String> keys = new ArrayList<>();
        if (spec.bucket() != null) {
            keys.addAll(List.of(FileSystemNames.ACCESS_KEY, FileSystemNames.SECRET_KEY));
        }
        if (!spec.showsExistingObjects()) {
            keys.add(FileSystemNames.PASSPHRASE);
        }
        return keys;
    }

    static Map<String, String> ofOwnBucket(
            FileSystem fileSystem, FileSystemSpec.OwnBucket bucket, Map<String, String> keys) {
        ObjectNode s3 = s3(
                        bucket.region(), line(keys, FileSystemNames.ACCESS_KEY), line(keys, FileSystemNames.SECRET_KEY))
                .put("sessionToken", line(keys, FileSystemNames.SESSION_TOKEN))
                .put("caBundle", keys.getOrDefault(FileSystemNames.CA_BUNDLE, ""))
                .put("virtualHosted", bucket.virtualHosted());
        return entries(fileSystem, bucket.url(), s3, keys);
    }

    static Map<String, String> ofZoneBucket(FileSystem fileSystem, ZoneBucket.Ready bucket, Map<String, String> keys) {
        return entries(fileSystem, bucket.url(), s3(bucket.region(), bucket.accessKey(), bucket.secretKey()), keys);
    }

    /**
     * Returns an entry without the byte order mark and the line end that {@code kubectl create secret --from-file}
     * keeps.
     */
    static String line(Map<String, String> keys, String key) {
        return keys.getOrDefault(key, "").replaceAll("^\\x{FEFF}|[\\r\\n]+\\z", "");
    }

    private static ObjectNode s3(String region, String accessKey, String secretKey) {
        return Json.object()
                .put("region", region)
                .put("accessKey", accessKey)
                .put("secretKey", secretKey)
                .put("sessionToken", "")
                .put("caBundle", "")
                .put("virtualHosted", false);
    }

    private static Map<String, String> entries(
            FileSystem fileSystem, String url, ObjectNode s3, Map<String, String> keys) {
        ObjectMeta metadata = fileSystem.getMetadata();
        // Every connection starts in a pod's network namespace, whose guards decide what is reachable.
        ObjectNode access = Json.object()
                .put("url", url)
                .put("passphrase", line(keys, FileSystemNames.PASSPHRASE))
                .put("privateEndpoints", true)
                .set("s3", s3);
        String service = FileSystemNames.service(metadata.getName()) + "." + metadata.getNamespace()
                + ".svc.cluster.local:" + ServicePod.PORT;
        return fileSystem.getSpec().showsExistingObjects()
                ? Map.of(FileSystemNames.ACCESS, access.toString())
                : Map.of(FileSystemNames.ACCESS, access.toString(), FileSystemNames.SERVICE, service);
    }

    @Override
    public String toString() {
        return "MountSecret[" + version + "]";
    }
}
