// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import static net.statemesh.kube.embedded.cel.Functions.STRINGS;

import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.cel.Functions.Operand;
import org.jspecify.annotations.Nullable;

/** Kubernetes' URL library. A URL is absolute, or it is an absolute path. */
final class UrlFunctions {
    private static final Operand<URI> URL = Operand.opaque("kubernetes.URL", URI.class);
    private static final Pattern HOST_AND_PORT = Pattern.compile("\\[?(.*?)]?(?::(\\d*))?");

    private UrlFunctions() {}

    static void addTo(Functions functions) {
        functions.parser("url", "isURL", URL, UrlFunctions::parse);
        functions.member("getScheme", URL, SimpleType.STRING, url -> orEmpty(url.getScheme()));
        functions.member("getHost", URL, SimpleType.STRING, UrlFunctions::host);
        functions.member("getHostname", URL, SimpleType.STRING, url -> hostPart(url, 1));
        functions.member("getPort", URL, SimpleType.STRING, url -> hostPart(url, 2));
        functions.member("getEscapedPath", URL, SimpleType.STRING, url -> orEmpty(url.getRawPath()));
        functions.member("getQuery", URL, MapType.create(SimpleType.STRING, STRINGS), UrlFunctions::query);
    }

    static Optional<URI> parse(String text) {
        try {
            // Go accepts spaces in the path and the query, but not in the host
            return Optional.of(new URI(text.replace(" ", "%20")))
                    .filter(url -> (url.isAbsolute() || text.startsWith("/"))
                            && !host(url).contains("%20"));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Reads the authority, because {@link URI#getHost()} is null for names with an underscore. */
    private static String host(URI url) {
        String authority = orEmpty(url.getRawAuthority());
        return authority.substring(authority.lastIndexOf('@') + 1);
    }

    private static String hostPart(URI url, int group) {
        Matcher parts = HOST_AND_PORT.matcher(host(url));
        return parts.matches() ? orEmpty(parts.group(group)) : "";
    }

    private static Map<String, List<String>> query(URI url) {
        Map<String, List<String>> values = new LinkedHashMap<>();
        for (String pair : orEmpty(url.getRawQuery()).split("&", -1)) {
            if (!pair.isEmpty()) {
                String[] parts = pair.split("=", 2);
                values.computeIfAbsent(decode(parts[0]), _ -> new ArrayList<>())
                        .add(parts.length == 2 ? decode(parts[1]) : "");
            }
        }
        return values;
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
