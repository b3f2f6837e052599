// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.node.TrustTier;

/** Decides which trust tier the node of a pod needs. A pod's labels can only raise the tier of its project. */
public final class PodTrust {
    private PodTrust() {}

    /** Object servers, metadata services of file systems, and builds hold keys to all of a project's data or images. */
    public static TrustTier required(Pod pod, TrustTier ofProject) {
        Map<String, String> labels = ObjectMetadata.labels(pod);
        String application = labels.getOrDefault(Labels.APPLICATION, "");
        boolean holdsKeys = application.equals(ObjectServerNames.NAME)
                || application.startsWith(FileSystemNames.service(""))
                || "build".equals(labels.get("app.kubernetes.io/component"));
        return holdsKeys ? TrustTier.VOUCHED : ofProject;
    }
}
