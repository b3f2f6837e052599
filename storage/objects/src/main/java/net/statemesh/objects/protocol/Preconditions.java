// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The conditional headers of a request, evaluated in the order of RFC 9110, section 13.2.2. Entity tags are passed
 * without quotes.
 */
public record Preconditions(
        @Nullable String ifMatch,
        @Nullable String ifNoneMatch,
        @Nullable Long modifiedSince,
        @Nullable Long unmodifiedSince) {
    public static final Preconditions NONE = new Preconditions(null, null, null, null);

    /** The prefix is empty, or {@code x-amz-copy-source-} for the source of a copy. */
    public static Preconditions of(Function<String, @Nullable String> headers, String prefix) {
        return new Preconditions(
                headers.apply(prefix + "if-match"),
                headers.apply(prefix + "if-none-match"),
                Dates.parseHttp(headers.apply(prefix + "if-modified-since")),
                Dates.parseHttp(headers.apply(prefix + "if-unmodified-since")));
    }

    /** Returns false if the client already has this version. A failed If-Match or If-Unmodified-Since throws. */
    public boolean checkRead(String etag, long modifiedMillis) {
        long modified = modifiedMillis / 1000 * 1000;
        if (ifMatch != null ? !matches(ifMatch, etag) : unmodifiedSince != null && modified > unmodifiedSince) {
            throw failed();
        }
        return ifNoneMatch != null
                ? !matchesWeakly(ifNoneMatch, etag)
                : modifiedSince == null || modified > modifiedSince;
    }

    /** The entity tag is that of the object to be replaced, or null if there is none. */
    public void checkWrite(@Nullable String etag) {
        if (etag == null) {
            if (ifMatch != null) {
                throw S3Error.NO_SUCH_KEY.with("The request has If-Match, but the key does not exist.");
            }
        } else if ((ifMatch != null && !matches(ifMatch, etag))
                || (ifNoneMatch != null && matchesWeakly(ifNoneMatch, etag))) {
            throw failed();
        }
    }

    public static S3Exception failed() {
        return S3Error.PRECONDITION_FAILED.with("At least one of the preconditions that you specified did not hold.");
    }

    public static String unquote(String etag) {
        return etag.strip().replace("\"", "");
    }

    /** A proxy that compresses a response marks its entity tag as weak. */
    private static boolean matchesWeakly(String list, String etag) {
        return matches(list.replace("W/", ""), etag);
    }

    private static boolean matches(String list, String etag) {
        return Arrays.stream(list.split(",", -1))
                .map(Preconditions::unquote)
                .anyMatch(each -> each.equals("*") || each.equals(etag));
    }
}
