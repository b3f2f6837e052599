// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a token request, in either form: GET with Basic authentication, or the OAuth 2 password grant that containerd tries first.
 *
 * @param password empty if the request has none
 */
record TokenRequest(String username, String password, List<Scope> scopes) {
    /** Each scope costs up to two requests to the API server. A mount needs two scopes. */
    static final int MAX_SCOPES = 16;

    static final int MAX_BODY_BYTES = 32 << 10;
    private static final String BASIC = "Basic ";

    /** @throws IllegalArgumentException if the request is malformed; the message never repeats a part of the request */
    static TokenRequest read(HttpExchange exchange) throws IOException {
        boolean isPost = exchange.getRequestMethod().equals("POST");
        Map<String, List<String>> form = form(
                isPost
                        ? body(exchange)
                        : Objects.toString(exchange.getRequestURI().getRawQuery(), ""));
        List<String> scopes = form.getOrDefault("scope", List.of()).stream()
                .flatMap(each -> Stream.of(each.split(" ", -1)))
                .distinct()
                .toList();
        if (scopes.size() > MAX_SCOPES) {
            throw new IllegalArgumentException("a request can have at most " + MAX_SCOPES + " scopes");
        }
        if (isPost && !first(form, "grant_type").equals("password")) {
            throw new IllegalArgumentException("grant_type must be password");
        }
        List<String> credentials = isPost
                ? List.of(first(form, "username"), first(form, "password"))
                : basic(exchange.getRequestHeaders().getFirst("Authorization"));
        return new TokenRequest(
                credentials.getFirst(),
                credentials.getLast(),
                scopes.stream().flatMap(each -> Scope.parse(each).stream()).toList());
    }

    private static String body(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
        if (body.length > MAX_BODY_BYTES) {
            throw new IllegalArgumentException("the request body is larger than " + MAX_BODY_BYTES + " bytes");
        }
        return new String(body, StandardCharsets.UTF_8);
    }

    private static List<String> basic(@Nullable String header) {
        if (header == null) {
            return List.of("", "");
        }
        try {
            if (header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
                byte[] decoded = Base64.getDecoder()
                        .decode(header.substring(BASIC.length()).strip());
                String[] parts = new String(decoded, StandardCharsets.UTF_8).split(":", 2);
                if (parts.length == 2) {
                    return List.of(parts);
                }
            }
        } catch (IllegalArgumentException _) {
            // reported below, without the header's content
        }
        throw new IllegalArgumentException("the Authorization header must hold Basic credentials");
    }

    private static Map<String, List<String>> form(String encoded) {
        Map<String, List<String>> form = new HashMap<>();
        for (String pair : encoded.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (parts.length == 2) {
                form.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(decode(parts[1]));
            }
        }
        return form;
    }

    private static String decode(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new IllegalArgumentException("a parameter is not URL-encoded");
        }
    }

    private static String first(Map<String, List<String>> form, String name) {
        return form.getOrDefault(name, List.of("")).getFirst();
    }

    @Override
    public String toString() {
        return "TokenRequest" + scopes;
    }
}
