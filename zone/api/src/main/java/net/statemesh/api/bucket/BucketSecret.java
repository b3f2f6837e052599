// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;

/** The Secret of one access key. Its entries have the names of the environment variables that AWS SDKs read. */
public final class BucketSecret {
    /** The label of each such Secret. Its value is the bucket's name. */
    public static final String LABEL = ApiGroup.GROUP + "/bucket";

    /**
     * With the value {@code true}, this annotation lets a revocation or a rotation go ahead although it breaks mounts,
     * subject to {@code Dependents.allowsForcedChange}. It disappears with the credentials that it marks.
     */
    public static final String LEAKED = ApiGroup.GROUP + "/leaked";

    /** This annotation has the nonce of the key for which the credentials were issued. */
    public static final String NONCE = ApiGroup.GROUP + "/nonce";

    public static final String ACCESS_KEY_ID = "AWS_ACCESS_KEY_ID";
    public static final String SECRET_ACCESS_KEY = "AWS_SECRET_ACCESS_KEY";
    public static final String REGION = "AWS_REGION";
    public static final String DEFAULT_REGION = "AWS_DEFAULT_REGION";
    public static final String ENDPOINT = "AWS_ENDPOINT_URL";
    public static final String S3_ENDPOINT = "AWS_ENDPOINT_URL_S3";
    public static final String BUCKET_NAME = "BUCKET_NAME";
    public static final String PUBLIC_ENDPOINT = "BUCKET_PUBLIC_ENDPOINT";

    public static final List<String> ENTRIES = List.of(
            ACCESS_KEY_ID,
            SECRET_ACCESS_KEY,
            REGION,
            DEFAULT_REGION,
            ENDPOINT,
            S3_ENDPOINT,
            BUCKET_NAME,
            PUBLIC_ENDPOINT);

    private BucketSecret() {}

    public static String name(String bucket, String key) {
        return prefix(bucket) + key;
    }

    /** Returns the variables that give a container all entries of such a Secret. */
    public static List<EnvVariable> variables(String secret) {
        return ENTRIES.stream()
                .map(entry -> new EnvVariable(entry, null, new EnvVariable.SecretKey(secret, entry)))
                .toList();
    }

    /** Whether an environment variable takes its value from the Secret of an access key. */
    public static boolean isSourceOf(EnvVariable variable) {
        return variable.secret() != null && isName(variable.secret().name());
    }

    /** Whether a Secret has the name of an access key's Secret. */
    public static boolean isName(String secret) {
        return secret.matches("bucket\\.[^.]+\\.[^.]+");
    }

    /** Whether any container of an application reads a variable from the Secret of an access key. */
    public static boolean isUsedBy(ApplicationSpec spec) {
        return Stream.concat(spec.initContainers().stream(), spec.containers().stream())
                .flatMap(container -> container.env().stream())
                .anyMatch(BucketSecret::isSourceOf);
    }

    /** Returns the text with which the names of all Secrets of a bucket begin. */
    public static String prefix(String bucket) {
        return "bucket." + bucket + ".";
    }
}
