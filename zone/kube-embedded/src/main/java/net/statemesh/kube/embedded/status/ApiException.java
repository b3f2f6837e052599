// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.status;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.object.Json;

/** An API error that is sent as a failure {@code Status}. It is an expected outcome, so it has no stack trace. */
public final class ApiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int code;
    private final String reason;
    private final transient ObjectNode details;
    private final transient List<String> allowedMethods;

    public ApiException(int code, String reason, String message, ObjectNode details) {
        this(code, reason, message, details, List.of());
    }

    private ApiException(int code, String reason, String message, ObjectNode details, List<String> allowedMethods) {
        super(message, null, false, false);
        this.allowedMethods = allowedMethods;
        this.code = code;
        this.reason = reason;
        this.details = details;
    }

    public static ApiException of(int code, String reason, String message) {
        return new ApiException(code, reason, message, Json.object());
    }

    public static ApiException badRequest(String message) {
        return of(400, "BadRequest", message);
    }

    public static ApiException internal(String message) {
        return of(500, "InternalError", "Internal error occurred: " + message);
    }

    public static ApiException noSuchPath() {
        return of(404, "NotFound", "the server could not find the requested resource");
    }

    public static ApiException notFound(String group, String resource, String name) {
        return new ApiException(
                404,
                "NotFound",
                qualified(group, resource) + " \"" + name + "\" not found",
                details(group, resource, name));
    }

    public static ApiException alreadyExists(String group, String resource, String name) {
        return new ApiException(
                409,
                "AlreadyExists",
                qualified(group, resource) + " \"" + name + "\" already exists",
                details(group, resource, name));
    }

    public static ApiException conflict(String group, String resource, String name, String why) {
        return new ApiException(
                409,
                "Conflict",
                "Operation cannot be fulfilled on " + qualified(group, resource) + " \"" + name + "\": " + why,
                details(group, resource, name));
    }

    /** Returns the 409 for an optimistic concurrency conflict. */
    public static ApiException modified(String group, String resource, String name) {
        return conflict(
                group,
                resource,
                name,
                "the object has been modified; please apply your changes to the latest version and try again");
    }

    public static ApiException forbidden(String group, String resource, String name, String why) {
        String what = resource.isEmpty() ? "" : qualified(group, resource) + " ";
        String quoted = name.isEmpty() ? "" : "\"" + name + "\" ";
        return new ApiException(
                403, "Forbidden", what + quoted + "is forbidden: " + why, details(group, resource, name));
    }

    public static ApiException expired(String message) {
        return of(410, "Expired", message);
    }

    /** Returns a 405 with the allowed methods, which RFC 9110, 15.5.6 requires. */
    public static ApiException methodNotAllowed(List<String> allowed) {
        return new ApiException(
                405,
                "MethodNotAllowed",
                "the server does not allow this method on the requested resource",
                Json.object(),
                allowed);
    }

    public static ApiException invalid(String group, String kind, String name, List<Cause> causes) {
        ObjectNode details = details(group, kind, name);
        ArrayNode list = details.putArray("causes");
        for (Cause cause : causes) {
            list.addObject()
                    .put("reason", cause.reason())
                    .put("message", cause.message())
                    .put("field", cause.field());
        }
        String what = group.isEmpty() ? kind : kind + "." + group;
        String lines = String.join(", ", causes.stream().map(Cause::line).toList());
        return new ApiException(
                422,
                "Invalid",
                what + " \"" + name + "\" is invalid: " + (causes.size() == 1 ? lines : "[" + lines + "]"),
                details);
    }

    public int code() {
        return code;
    }

    public String reason() {
        return reason;
    }

    /** Returns the methods for the {@code Allow} header of a 405. */
    public List<String> allowedMethods() {
        return allowedMethods;
    }

    public ObjectNode details() {
        return details;
    }

    public ObjectNode status() {
        ObjectNode status = Json.object();
        status.put("kind", "Status").put("apiVersion", "v1").putObject("metadata");
        status.put("status", "Failure").put("message", getMessage()).put("reason", reason);
        if (!details.isEmpty()) {
            status.set("details", details);
        }
        return status.put("code", code);
    }

    private static String qualified(String group, String resource) {
        return group.isEmpty() ? resource : resource + "." + group;
    }

    private static ObjectNode details(String group, String kind, String name) {
        ObjectNode details = Json.object();
        if (!name.isEmpty()) {
            details.put("name", name);
        }
        if (!group.isEmpty()) {
            details.put("group", group);
        }
        if (!kind.isEmpty()) {
            details.put("kind", kind);
        }
        return details;
    }
}
