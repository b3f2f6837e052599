// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import net.statemesh.objects.auth.Caller;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Percent;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.rules.Website;
import net.statemesh.objects.store.Bucket;
import net.statemesh.objects.store.Buckets;
import net.statemesh.objects.store.Store;
import net.statemesh.objects.store.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Serves buckets to browsers. A visitor is always anonymous, so a website shows only what anyone can read through the
 * S3 API.
 */
final class Websites {
    /** The host {@code BUCKET.website.internal} serves only the website. The route of a custom domain sets it. */
    private static final List<String> INTERNAL_DOMAINS = List.of("website.internal");

    private static final List<String> S3_PARAMETERS = List.of(
            "awsaccesskeyid",
            "list-type",
            "delimiter",
            "max-keys",
            "encoding-type",
            "uploadid",
            "versionid",
            "partnumber");
    private static final List<String> ERROR_HEADERS = List.of("referer", "user-agent");
    private static final List<String> HEADERS = List.of(
            "referer",
            "user-agent",
            "origin",
            "access-control-request-method",
            "access-control-request-headers",
            "range",
            "if-range",
            "if-match",
            "if-none-match",
            "if-modified-since",
            "if-unmodified-since");

    private final Buckets buckets;
    private final Versions versions;
    private final Reads reads;
    private final Routes routes;

    Websites(Store store, Routes routes) {
        this.buckets = store.buckets();
        this.versions = store.versions();
        this.reads = new Reads(versions);
        this.routes = routes;
    }

    static @Nullable String internalBucket(Exchange exchange) {
        return RequestHead.hostedBucket(exchange.headers().get("host", ""), INTERNAL_DOMAINS);
    }

    /**
     * Returns the bucket whose website a request visits, or null for an S3 request. The host for path-style requests
     * never serves a website, because its buckets would share an origin.
     */
    @Nullable
    String addressedBucket(Exchange exchange) {
        String internal = internalBucket(exchange);
        if (internal != null) {
            return internal;
        }
        String name = RequestHead.hostedBucket(
                exchange.headers().get("host", ""), buckets.declaration().domains());
        Bucket bucket = name == null ? null : buckets.find(name);
        return bucket != null && bucket.rules().website() != null && isRead(exchange) && !isForS3(exchange)
                ? name
                : null;
    }

    private static boolean isRead(Exchange exchange) {
        return exchange.method().equals("GET") || exchange.method().equals("HEAD");
    }

    /** The query is not decoded, because that of a page can be anything. S3's selectors have no value. */
    private boolean isForS3(Exchange exchange) {
        for (String pair : query(exchange).split("[?&]", -1)) {
            String[] parts = pair.split("=", 2);
            String name = parts[0].toLowerCase(Locale.ROOT);
            if (name.startsWith("x-amz-")
                    || S3_PARAMETERS.contains(name)
                    || ((parts.length == 1 || parts[1].isEmpty()) && routes.isSelector(parts[0]))) {
                return true;
            }
        }
        // Every scheme of S3 begins like this. Browsers and proxies send others, such as Basic and Bearer.
        return exchange.headers().get("authorization", "").regionMatches(true, 0, "AWS", 0, 3);
    }

    /** Empty, or begins with the question mark. */
    private static String query(Exchange exchange) {
        int question = exchange.target().indexOf('?');
        return question < 0 ? "" : exchange.target().substring(question);
    }

    void serve(Exchange exchange, String name) throws IOException {
        try {
            Bucket bucket = buckets.get(name);
            Website website = bucket.rules().website();
            if (website == null) {
                throw S3Error.NO_SUCH_WEBSITE_CONFIGURATION.with(
                        "The bucket has no website configuration. Add one with PutBucketWebsite.");
            }
            RequestHead head = new RequestHead(exchange, name, "", HEADERS);
            if (exchange.method().equals("OPTIONS")) {
                CrossOrigin.preflight(head, bucket);
            } else if (isRead(exchange)) {
                CrossOrigin.addHeaders(head, bucket);
                servePath(exchange, bucket, website);
            } else {
                exchange.set("Allow", "GET, HEAD, OPTIONS");
                throw S3Error.METHOD_NOT_ALLOWED.with("A website can only be read.");
            }
        } catch (S3Exception e) {
            if (exchange.hasResponded()) {
                throw e;
            }
            String text = e.error().status() + " " + e.error().code() + ": " + e.sentence() + "\n";
            exchange.set("X-Content-Type-Options", "nosniff")
                    .respond(e.error().status(), "text/plain; charset=utf-8", text.getBytes(UTF_8));
        }
    }

    private void servePath(Exchange exchange, Bucket bucket, Website website) throws IOException {
        String target = exchange.target();
        if (!target.startsWith("/")) {
            throw S3Error.INVALID_URI.with("The request target must begin with a slash.");
        }
        String path = Percent.decode(
                target.substring(1, target.length() - query(exchange).length()));
        RequestHead.checkKeyLength(path);
        Call page = visit(exchange, bucket, website.keyOf(path), HEADERS);
        if (isShown(page)) {
            send(page, 200);
            return;
        }
        // A location that begins with two slashes would name another host.
        if (page.key().equals(path)
                && !path.startsWith("/")
                && isShown(visit(exchange, bucket, website.keyOf(path + "/"), HEADERS))) {
            exchange.set("Location", "/" + Percent.encodePath(path) + "/" + query(exchange))
                    .respond(302);
            return;
        }
        S3Exception refusal = refusal(page);
        Call error = website.errorKey() == null ? null : visit(exchange, bucket, website.errorKey(), ERROR_HEADERS);
        if (error == null || !isShown(error)) {
            throw refusal;
        }
        send(error, refusal.error().status());
    }

    /** A visitor who could read or list the key may learn that it is missing. */
    private S3Exception refusal(Call page) {
        boolean isMissing = (page.mayRead(() -> false) || page.mayList(page.bucket(), page.key())) && !exists(page);
        return isMissing
                ? S3Error.NO_SUCH_KEY.with("The page does not exist.")
                : S3Error.ACCESS_DENIED.with("The page is not public.");
    }

    private static Call visit(Exchange exchange, Bucket bucket, String key, List<String> headers) {
        return new Call(new RequestHead(exchange, bucket.name(), key, headers), Caller.ANONYMOUS, bucket);
    }

    private boolean isShown(Call call) {
        return reads.mayRead(call) && exists(call);
    }

    private boolean exists(Call call) {
        return versions.current(call.bucket(), call.key()).isPresent();
    }

    private void send(Call call, int status) throws IOException {
        buckets.countRequest(call.bucket());
        reads.get(call, status);
    }
}
