// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.bucket;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/**
 * An S3 bucket with its access keys. The master checks its name and the project's limit before it provisions the
 * bucket.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "URL", jsonPath = ".status.url", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(name = "Reason", jsonPath = ".status.reason", type = AdditionalPrinterColumn.Type.STRING)
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class Bucket extends CustomResource<BucketSpec, BucketStatus> implements Namespaced {
    /** Keeps a deleted Bucket until its keys are revoked and a DeletedStore keeps its objects. */
    public static final String FINALIZER = ApiGroup.GROUP + "/bucket";

    /**
     * A new value of this annotation makes the master update the status, and copy the value to
     * {@code status.refreshed}.
     */
    public static final String REFRESH = ApiGroup.GROUP + "/refresh";

    /** Each bucket needs an entrypoint in the Application of the project's S3 server, and entrypoints are limited. */
    public static final int MAX_PER_PROJECT = 60;

    /** A project with this many deleted buckets gets no new one until some are erased. */
    public static final int MAX_DELETED_PER_PROJECT = 240;

    /** What {@link #isValidName} accepts, for messages. */
    public static final String NAME_RULE =
            "3 to 40 characters from a-z and 0-9, with single hyphens between them, and without the prefix sthree- or the suffix -s3alias";

    private static final long serialVersionUID = 1;

    /**
     * Checks a bucket name. Besides following S3's rules, it must be a DNS label, and leave space for the suffix that
     * is added when an external S3 cluster stores the bucket.
     */
    public static boolean isValidName(String name) {
        return name.length() >= 3
                && name.length() <= 40
                && name.matches("[a-z0-9]+(-[a-z0-9]+)*")
                && !name.startsWith("sthree-")
                && !name.endsWith("-s3alias");
    }

    public String name() {
        return getMetadata().getName();
    }

    /** Returns the status, or that of a new bucket. */
    public BucketStatus state() {
        return Absent.or(getStatus(), BucketStatus.NEW);
    }

    /** Returns the ID of the bucket's data in the project's object server. */
    public String dataId() {
        return Absent.or(state().dataId(), name());
    }

    /** Returns the value of {@link #REFRESH}. */
    public @Nullable String refreshRequest() {
        return Absent.map(getMetadata().getAnnotations()).get(REFRESH);
    }

    @Override
    protected @Nullable BucketSpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable BucketStatus initStatus() {
        return null;
    }
}
