// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mounts;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.grpc.Status;
import io.grpc.StatusException;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.csi.v1.Csi;
import net.statemesh.files.config.FileSystemAccess;
import net.statemesh.machine.Json;

/**
 * A validated request to mount a file system for one pod. The project's owner can write the Secret, so its entries are
 * untrusted.
 *
 * @param service the metadata service's {@code HOST:PORT}; empty for a bucket's existing objects, which are
 *     read-only
 */
record Publication(
        Path target,
        String project,
        String pod,
        String podUid,
        boolean readOnly,
        String service,
        FileSystemAccess access) {
    private static final String POD = "csi.storage.k8s.io/pod.";
    private static final String UID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    static Publication of(Csi.PublishRequest request) throws StatusException {
        List<String> flags = request.getVolumeCapability().getMount().getMountFlagsList();
        require(request.getVolumeCapability().hasMount(), "volume_capability must be a mount");
        require(flags.stream().allMatch("ro"::equals), "mount_flags can contain only ro");
        String service = request.getSecretsOrDefault(FileSystemNames.SERVICE, "");
        require(
                service.matches("|[a-z0-9.-]{1,253}:\\d{1,5}"),
                "the Secret's entry " + FileSystemNames.SERVICE + " is not HOST:PORT");
        return new Publication(
                path(request.getTargetPath()),
                ofPod(request, "namespace", "[a-z0-9-]{1,63}"),
                ofPod(request, "name", "[a-z0-9.-]{1,253}"),
                ofPod(request, "uid", UID),
                request.getReadonly() || !flags.isEmpty() || service.isEmpty(),
                service,
                access(request.getSecretsOrDefault(FileSystemNames.ACCESS, "")));
    }

    static Path path(String text) throws StatusException {
        require(text.startsWith("/"), "'" + text + "' is not an absolute path");
        return Path.of(text);
    }

    private static String ofPod(Csi.PublishRequest request, String field, String form) throws StatusException {
        String value = request.getVolumeContextOrDefault(POD + field, "");
        require(value.matches(form), "volume_context must have a valid " + POD + field);
        return value;
    }

    /** The parser's message is not passed on, because it could quote a key. */
    private static FileSystemAccess access(String json) throws StatusException {
        try {
            FileSystemAccess access = Json.standard().readValue(json, FileSystemAccess.class);
            if (access != null && access.url() != null && access.s3() != null) {
                return access;
            }
        } catch (JsonProcessingException _) {
            // It is refused below.
        }
        throw invalid("the Secret's entry " + FileSystemNames.ACCESS + " is missing or malformed");
    }

    private static void require(boolean holds, String message) throws StatusException {
        if (!holds) {
            throw invalid(message);
        }
    }

    private static StatusException invalid(String message) {
        return Status.INVALID_ARGUMENT.withDescription(message).asException();
    }

    @Override
    public String toString() {
        return "Publication[" + project + "/" + pod + " at " + target + "]";
    }
}
