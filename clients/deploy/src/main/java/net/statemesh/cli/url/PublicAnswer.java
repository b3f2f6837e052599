// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.url;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The response to a request for an application's URL.
 *
 * @param routerCode the error code if the router generated the response, or empty if the application did
 */
public record PublicAnswer(int status, String routerCode) {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] (\\d{3})(?: .*)?");
    private static final Pattern OF_ROUTER = Pattern.compile("(?im)^server: statemesh\\r?$");
    private static final Pattern HEADERS_END = Pattern.compile("\r\n\r\n");
    private static final Pattern CODE = Pattern.compile("SM-INGRESS-\\d{3}");
    /** Router errors that come from a replica or from one of the application's rules. */
    private static final Pattern OF_APPLICATION = Pattern.compile("SM-INGRESS-(10[568]|11[5-9])");

    /** Parses the start of an HTTP/1 response, or throws {@link IllegalArgumentException}. */
    static PublicAnswer parse(String response) {
        int end = response.indexOf("\r\n");
        Matcher line = STATUS_LINE.matcher(end < 0 ? response : response.substring(0, end));
        if (!line.matches()) {
            throw new IllegalArgumentException("the response is not HTTP");
        }
        int headEnd = response.indexOf("\r\n\r\n");
        String head = headEnd < 0 ? response : response.substring(0, headEnd);
        Matcher code = CODE.matcher(response);
        boolean ofRouter = OF_ROUTER.matcher(head).find() && code.find();
        return new PublicAnswer(Integer.parseInt(line.group(1)), ofRouter ? code.group() : "");
    }

    /** Whether this prefix of a response is enough to classify it. */
    static boolean isEnough(CharSequence start) {
        return HEADERS_END.matcher(start).find()
                && (!OF_ROUTER.matcher(start).find() || CODE.matcher(start).find());
    }

    /** Whether routing works: the application responded, or the router tried a replica or applied a rule. */
    public boolean isRouted() {
        return routerCode.isEmpty() || OF_APPLICATION.matcher(routerCode).matches();
    }

    /** Whether the application responded with a success or a redirect. */
    public boolean isGood() {
        return routerCode.isEmpty() && status >= 200 && status < 400;
    }

    /** Returns a text such as {@code 503 (SM-INGRESS-103)}. */
    @Override
    public String toString() {
        return routerCode.isEmpty() ? Integer.toString(status) : status + " (" + routerCode + ")";
    }
}
