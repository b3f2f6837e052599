// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.TypedSize;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The settings that {@code create} and {@code update} share. An option that is not given changes nothing. */
final class SettingFlags {
    private static final String NONE = "none";

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            description = "The most data that the bucket may hold, such as 10Gi, or none.")
    private @Nullable String quota;

    @Option(
            names = "--max-objects",
            paramLabel = "COUNT",
            description = "The most objects that the bucket may hold, or none.")
    private @Nullable String maxObjects;

    @Option(names = "--versioning", description = "Keep the earlier versions of overwritten and deleted objects.")
    private boolean versioning;

    @Option(names = "--object-lock", description = "Enable object lock and versioning. This cannot be undone.")
    private boolean objectLock;

    @Option(names = "--public-read", negatable = true, description = "Whether anyone can read an object without a key.")
    private @Nullable Boolean publicRead;

    /** Returns a merge patch of the spec. */
    ObjectNode patch() {
        ObjectNode spec = Json.object();
        if (quota != null) {
            spec.put(
                    "quota",
                    quota.equals(NONE) ? null : TypedSize.of("--quota", quota).toString());
        }
        if (maxObjects != null) {
            spec.put("maxObjects", maxObjects.equals(NONE) ? null : count(maxObjects));
        }
        if (versioning) {
            spec.put("versioning", true);
        }
        if (objectLock) {
            spec.put("objectLock", true);
        }
        if (publicRead != null) {
            spec.put("publicRead", publicRead);
        }
        return spec;
    }

    private static Long count(String text) {
        if (!text.matches("[1-9][0-9]{0,14}")) {
            throw new StateMeshException(
                    BucketErrors.INVALID,
                    "--max-objects is '" + text + "', but must be a positive whole number, or none.");
        }
        return Long.valueOf(text);
    }
}
