// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import java.io.IOException;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import net.statemesh.objects.auth.Authenticator;
import net.statemesh.objects.auth.Caller;
import net.statemesh.objects.auth.RequestHead;
import net.statemesh.objects.http.ClientGone;
import net.statemesh.objects.http.Exchange;
import net.statemesh.objects.protocol.Dates;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import net.statemesh.objects.protocol.XmlWriter;
import net.statemesh.objects.rules.Action;
import net.statemesh.objects.store.Buckets;
import net.statemesh.objects.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles an S3 request: it authenticates the sender, finds the operation, authorizes it, and turns refusals into error
 * documents. Website visits and CORS preflights are not authenticated.
 */
public final class S3Api {
    private static final Logger LOG = LoggerFactory.getLogger(S3Api.class);
    /** Limits the listings and long request documents in memory. */
    private static final int MAX_BUFFERED_REQUESTS = 8;
    /** A longer body, or one of unknown length, counts as half of those requests. */
    private static final int MAX_ORDINARY_BODY_BYTES = 512 << 10;

    private static final long MAX_BUFFER_WAIT_SECONDS = 10;

    private final Buckets buckets;
    private final InstantSource clock;
    private final Authenticator authenticator;
    private final Routes routes;
    private final ServiceOperations service;
    private final Reads reads;
    private final Websites websites;
    private final Semaphore buffers = new Semaphore(MAX_BUFFERED_REQUESTS, true);

    public S3Api(Store store, InstantSource clock) {
        this.buckets = store.buckets();
        this.clock = clock;
        this.authenticator = new Authenticator(buckets::key, clock);
        this.routes = new Routes(store, clock, authenticator);
        this.service = new ServiceOperations(buckets);
        this.reads = new Reads(store.versions());
        this.websites = new Websites(store, routes);
    }

    /** Whether the host is the one that a custom domain's route sets. All its paths belong to the website. */
    public static boolean isOnlyForWebsite(Exchange exchange) {
        return Websites.internalBucket(exchange) != null;
    }

    public void handle(Exchange exchange) throws IOException {
        String requestId =
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
        exchange.set("x-amz-request-id", requestId).set("Date", Dates.http(clock.millis()));
        try {
            String website = websites.addressedBucket(exchange);
            if (website != null) {
                websites.serve(exchange, website);
            } else {
                dispatch(new RequestHead(exchange, buckets.declaration().domains()));
            }
        } catch (S3Exception e) {
            refuse(exchange, e, requestId);
        } catch (ClientGone e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            if (exchange.hasResponded()) {
                throw e;
            }
            LOG.error("The request {} failed.", requestId, e);
            refuse(
                    exchange,
                    S3Error.INTERNAL_ERROR.with(
                            "The request failed. The server's log has the cause under the request ID."),
                    requestId);
        }
    }

    private void dispatch(RequestHead request) throws IOException {
        if (request.method().equals("OPTIONS")) {
            CrossOrigin.preflight(request, buckets.get(request.bucket()));
            return;
        }
        CrossOrigin.addHeaders(request, buckets.find(request.bucket()));
        Caller caller = authenticator.authenticate(request);
        if (request.bucket().isEmpty()) {
            service.listBuckets(request, caller);
        } else if (ServiceOperations.isCreateBucket(request)) {
            service.createBucket(request, caller);
        } else {
            Route route = routes.find(request);
            Call call = new Call(request, caller, buckets.get(request.bucket()));
            if (route.action() != null) {
                authorize(call, route.action());
                buckets.countRequest(call.bucket());
            }
            run(route, call);
        }
    }

    private void authorize(Call call, Action action) {
        if (action == Action.GET_OBJECT) {
            reads.authorize(call);
        } else {
            call.require(action, call.key());
        }
    }

    private void run(Route route, Call call) throws IOException {
        if (!route.isBuffered()) {
            route.operation().run(call);
            return;
        }
        if (route.action() == null) {
            Deletes.requirePossible(call);
        }
        long length = call.head().exchange().contentLength();
        int permits = length < 0 || length > MAX_ORDINARY_BODY_BYTES ? MAX_BUFFERED_REQUESTS / 2 : 1;
        try {
            if (!buffers.tryAcquire(permits, MAX_BUFFER_WAIT_SECONDS, TimeUnit.SECONDS)) {
                throw S3Error.SLOW_DOWN.with(
                        "Too many listings and batch requests are in progress. Reduce the request rate.");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
        try {
            route.operation().run(call);
        } finally {
            buffers.release(permits);
        }
    }

    private static void refuse(Exchange exchange, S3Exception refusal, String requestId) throws IOException {
        if (exchange.hasResponded()) {
            throw new IOException(refusal);
        }
        // A message can quote the request, and XML 1.0 cannot carry control characters.
        String message = refusal.sentence().replaceAll("\\p{Cntrl}", " ");
        XmlWriter error = new XmlWriter("Error")
                .add("Code", refusal.error().code())
                .add("Message", message)
                .add("RequestId", requestId);
        exchange.set("Retry-After", refusal.error().status() == 503 ? 1 : null)
                .respond(refusal.error().status(), Call.XML, error.finish());
    }
}
