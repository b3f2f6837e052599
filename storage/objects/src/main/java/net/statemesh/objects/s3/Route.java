// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.rules.Action;
import org.jspecify.annotations.Nullable;

/**
 * An operation on a bucket or an object.
 *
 * @param selector The parameter that distinguishes it from other operations with the same method, or empty.
 * @param action The action to authorize, or null if the operation authorizes each key itself.
 * @param options The other parameters and the conditional and {@code x-amz-*} headers that it obeys. A trailing *
 *     marks a prefix.
 * @param isBuffered Whether it holds a large document in memory.
 */
record Route(
        String method,
        boolean isOnObject,
        String selector,
        @Nullable Action action,
        Operation operation,
        List<String> options,
        boolean isBuffered) {
    private static final Set<String> ALWAYS = Set.of(
            "x-id",
            "AWSAccessKeyId",
            "Expires",
            "Signature",
            "x-amz-algorithm",
            "x-amz-credential",
            "x-amz-date",
            "x-amz-expires",
            "x-amz-signedheaders",
            "x-amz-signature",
            "x-amz-content-sha256",
            "x-amz-decoded-content-length",
            "x-amz-trailer",
            "x-amz-sdk-checksum-algorithm",
            "x-amz-checksum-crc32",
            "x-amz-checksum-crc32c",
            "x-amz-checksum-crc64nvme",
            "x-amz-checksum-sha1",
            "x-amz-checksum-sha256",
            "x-amz-user-agent",
            "x-amz-api-version",
            "x-amz-te",
            "x-amz-cf-id",
            "x-amz-request-payer",
            "x-amz-optional-object-attributes",
            "content-type",
            "content-md5");

    @FunctionalInterface
    interface Operation {
        void run(Call call) throws IOException;
    }

    Route with(String... more) {
        return with(List.of(more));
    }

    Route with(List<String> more) {
        return new Route(
                method,
                isOnObject,
                selector,
                action,
                operation,
                Stream.concat(options.stream(), more.stream()).toList(),
                isBuffered);
    }

    Route buffered() {
        return new Route(method, isOnObject, selector, action, operation, options, true);
    }

    /** Downloads ignore unknown parameters as S3 does, because links often carry them to defeat caches. */
    void refuseUnknownOptions(RequestHead request) {
        boolean isRead = method.equals("GET") || method.equals("HEAD");
        for (String name : request.query().keySet()) {
            boolean isIgnored = isRead && isOnObject && selector.isEmpty() && !name.equals("torrent");
            if (!isIgnored && !name.equals(selector) && !isCommon(name)) {
                requireKnown("parameter", name, options);
            }
        }
        refuseUnknownHeaders(request, options, isRead);
    }

    /** Checks a request that has no route. */
    static void refuseUnknown(RequestHead request, List<String> options) {
        request.query().keySet().stream()
                .filter(name -> !isCommon(name))
                .forEach(name -> requireKnown("parameter", name, options));
        refuseUnknownHeaders(request, options, request.method().equals("GET"));
    }

    /** Parameters that begin with {@code x-amz-} are checked as headers. */
    static boolean isCommon(String parameter) {
        return ALWAYS.contains(parameter) || parameter.regionMatches(true, 0, "x-amz-", 0, 6);
    }

    private static void refuseUnknownHeaders(RequestHead request, List<String> options, boolean isRead) {
        for (String name : request.headers().keySet()) {
            if (name.startsWith("x-amz-") || (!isRead && (name.startsWith("if-") || name.equals("content-range")))) {
                requireKnown("header", name, options);
            }
        }
    }

    static void requireKnown(String kind, String name, List<String> options) {
        if (!ALWAYS.contains(name)
                && options.stream()
                        .noneMatch(option -> option.endsWith("*")
                                ? name.regionMatches(0, option, 0, option.length() - 1)
                                : name.equals(option))) {
            throw S3Error.NOT_IMPLEMENTED.with("The " + kind + " '" + name + "' is not implemented for this request.");
        }
    }
}
