// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.request;

import java.util.Locale;
import net.statemesh.kube.embedded.http.ApiRequest;
import org.jspecify.annotations.Nullable;

/** The verbs of Kubernetes' authorisation. */
public enum Verb {
    GET,
    LIST,
    WATCH,
    CREATE,
    UPDATE,
    PATCH,
    DELETE,
    DELETECOLLECTION;

    /** Returns the request's verb, or null for an unsupported method. */
    public static @Nullable Verb of(ApiRequest request, ResourcePath path) {
        boolean named = !path.name().isEmpty();
        return switch (request.method().name()) {
            case "GET", "HEAD" -> request.flag("watch") && path.subresource().isEmpty() ? WATCH : named ? GET : LIST;
            case "POST" -> CREATE;
            case "PUT" -> UPDATE;
            case "PATCH" -> PATCH;
            case "DELETE" -> named ? DELETE : DELETECOLLECTION;
            case "OPTIONS" -> path.subresource().equals("proxy") ? GET : null;
            default -> null;
        };
    }

    /** Returns the options kind that defines the verb's parameters. */
    String optionsKind() {
        return switch (this) {
            case GET, LIST, WATCH -> "ListOptions";
            case CREATE -> "CreateOptions";
            case UPDATE -> "UpdateOptions";
            case PATCH -> "PatchOptions";
            case DELETE, DELETECOLLECTION -> "DeleteOptions";
        };
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
