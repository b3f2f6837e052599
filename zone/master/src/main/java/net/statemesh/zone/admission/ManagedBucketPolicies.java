// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.ManagedBuckets;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.InUse;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Denies what would let anything but its service write to one of the {@link ManagedBuckets}, or make it public. */
final class ManagedBucketPolicies {
    private static final ErrorCode MANAGED = new ErrorCode("SM-POLICY-002", ErrorKind.USER);
    private static final String LABELS = Cel.list(ManagedBuckets.LABELS);
    private static final String HOLDS = "' holds the data of a database or a file system, so ";

    private ManagedBucketPolicies() {}

    /** What a bucket already has is accepted again, and the master does not put it in force. */
    static PolicyBuilder settings() {
        String bucket = "The bucket '${oldObject.metadata.name}" + HOLDS;
        return new PolicyBuilder("statemesh-managed-buckets")
                .on(ApiGroup.GROUP, List.of("buckets"), UPDATE)
                .when("not-a-component", "!" + Cel.IS_COMPONENT)
                .when("managed", isManaged("oldObject"))
                .let(
                        "keys",
                        Cel.specList("object", "keys")
                                + """
                        .filter(k, k.permission != 'ReadOnly' && [k.name, k.permission] != ['%s', 'ReadWrite']
                          && !%s.exists(o, o.name == k.name && o.permission == k.permission)).map(k, k.name)
                        """.formatted(BucketKey.DEFAULT.name(), Cel.specList("oldObject", "keys")))
                .require(
                        "size(variables.keys) == 0",
                        MANAGED,
                        bucket + "the key '${variables.keys[0]}' cannot have this permission",
                        "read the objects, add a ReadOnly key")
                .require(
                        "!object.?spec.?publicRead.orValue(false) || oldObject.?spec.?publicRead.orValue(false)",
                        MANAGED,
                        bucket + "it cannot be public",
                        "publish objects, create another bucket")
                .require(
                        LABELS + ".all(l, object.metadata.?labels[?l] == oldObject.metadata.?labels[?l])",
                        MANAGED,
                        bucket + "the label that says so cannot be changed",
                        "store other objects, create another bucket");
    }

    static PolicyBuilder serviceKeys() {
        String secret = Cel.interpolated(BucketSecret.name("${params.metadata.name}", BucketKey.DEFAULT.name()));
        return new PolicyBuilder("statemesh-managed-bucket-keys")
                .on(ApiGroup.GROUP, List.of("applications"), CREATE, UPDATE)
                .inNamespacesWith(InUse.KEY)
                .forEach(Dependent.Kind.BUCKET)
                .failingOpen()
                .when("not-a-component", "!" + Cel.IS_COMPONENT)
                .require(
                        "!%1$s || !(%2$s in %3$s) || %2$s in %4$s"
                                .formatted(
                                        isManaged("params"),
                                        secret,
                                        ApplicationStoragePolicies.secrets("object"),
                                        ApplicationStoragePolicies.secrets("oldObject")),
                        MANAGED,
                        "The bucket '${params.metadata.name}" + HOLDS + "an application cannot use its default key",
                        "read the objects, attach a ReadOnly key");
    }

    private static String isManaged(String bucket) {
        return LABELS + ".exists(l, " + bucket + ".metadata.?labels[?l].hasValue())";
    }
}
