// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.ProjectBuckets;

/** Implements {@code deploy --bucket NAME[:KEY]}, which gives an application the variables of one access key. */
public final class BucketBinding {
    public static final String HELP =
            "Set the AWS SDK variables and BUCKET_NAME from a key of this bucket (default: the key default). An empty value removes them.";

    private BucketBinding() {}

    /** Replaces the variables in the first container. It only reads from the API. */
    public static ApplicationSpec apply(ApiClient api, String project, List<String> values, ApplicationSpec spec) {
        if (values.isEmpty()) {
            return spec;
        }
        if (values.size() > 1) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--bucket is given " + values.size() + " times, but the AWS variables can hold only one key.",
                    "refer to the Secret bucket.NAME.KEY of each further bucket in a manifest");
        }
        Optional<String> secret = Optional.of(values.getFirst())
                .filter(value -> !value.isEmpty())
                .map(value -> secretOf(new ProjectBuckets(api, project), value));
        ContainerSpec container = spec.containers().getFirst();
        Stream<EnvVariable> others = container.env().stream()
                .filter(variable -> !BucketSecret.ENTRIES.contains(variable.name())
                        || (secret.isEmpty() && !BucketSecret.isSourceOf(variable)));
        Stream<EnvVariable> added = secret.stream().flatMap(name -> BucketSecret.variables(name).stream());
        List<ContainerSpec> containers = new ArrayList<>(spec.containers());
        containers.set(0, container.withEnv(Stream.concat(others, added).toList()));
        return spec.toBuilder().containers(containers).build();
    }

    private static String secretOf(ProjectBuckets buckets, String value) {
        String[] parts = value.split(":", 2);
        String key = parts.length == 2 ? parts[1] : BucketKey.DEFAULT.name();
        if (!Bucket.isValidName(parts[0]) || !key.matches(BucketKey.NAME_PATTERN)) {
            throw new StateMeshException(
                    BucketErrors.INVALID,
                    "--bucket is '" + value + "', but must be NAME or NAME:KEY, such as photos or photos:reader.",
                    "statemesh buckets list");
        }
        try {
            ProjectBuckets.key(buckets.find(parts[0]), key);
        } catch (StateMeshException e) {
            // A deploy token cannot read buckets. A missing Secret then shows in the application's status.
            if (!e.code().equals(ClientErrors.FORBIDDEN)) {
                throw e;
            }
        }
        return BucketSecret.name(parts[0], key);
    }
}
