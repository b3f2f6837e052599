// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.statemesh.api.route.Redirect;
import net.statemesh.ingress.http1.Ascii;
import net.statemesh.ingress.http1.Fields;
import net.statemesh.ingress.http1.RequestHead;
import net.statemesh.ingress.route.PathRoute;
import net.statemesh.ingress.rules.ClientAuthority;
import net.statemesh.ingress.rules.CorsPolicy;
import net.statemesh.ingress.rules.Gate;
import net.statemesh.ingress.rules.GzipTags;
import net.statemesh.ingress.rules.Passwords;
import net.statemesh.ingress.rules.Rules;
import org.jspecify.annotations.Nullable;

/**
 * Applies a route's rules to one request. It never retains the request head, which is valid only until the forwarded
 * head is written. The constructor already charges the rate limits, but only {@link #decide} admits the request. Its
 * callback runs even if the client has disconnected. Confined to the request's event loop.
 */
final class RuledRequest {
    /**
     * Delays rejections by the address list or a rate limit, so that a client that retries immediately costs little.
     */
    private static final long REFUSAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** The longest that a request waits for the {@code bytesPerSecond} limit. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int REDIRECT_STATUS = 307;
    private static final byte[] AUTHORIZATION = Ascii.bytes("authorization");
    private static final List<String> CONDITIONS = List.of("if-match", "if-none-match");
    private static final LocalResponse NO_PASSWORD = LocalResponse.of(
            Failure.PASSWORD_NEEDED, "WWW-Authenticate: Basic realm=\"restricted\", charset=\"UTF-8\"\r\n");

    private final RouterLoop loop;
    private final PathRoute route;
    private final Rules rules;
    private final ClientConnection client;
    private final @Nullable LocalResponse verdict;
    /** Names of the conditional headers that {@link #lines} replaces. */
    private final List<byte[]> retagged = new ArrayList<>();

    private String lines;
    private Passwords.@Nullable Login login;
    private long pauseNanos;

    RuledRequest(RouterLoop loop, PathRoute route, Rules rules, RequestHead head, ClientConnection client) {
        this.loop = loop;
        this.route = route;
        this.rules = rules;
        this.client = client;
        lines = rules.request().lines();
        if (Boolean.TRUE.equals(rules.written().compress())) {
            CONDITIONS.forEach(name -> retag(name, head.value(name)));
        }
        verdict = judge(head);
    }

    private void retag(String name, String tags) {
        if (GzipTags.areIn(tags)) {
            retagged.add(Ascii.bytes(name));
            lines += name + ": " + GzipTags.original(tags) + "\r\n";
        }
    }

    private @Nullable LocalResponse judge(RequestHead head) {
        long waitNanos = rules.gate().admit(loop.meter(), client.ip());
        if (waitNanos == 0) {
            pauseNanos = rules.gate().sent(loop.meter(), client.ip(), 0);
            waitNanos = pauseNanos > MAX_PAUSE_NANOS ? pauseNanos : 0;
        }
        if (waitNanos > 0) {
            pauseNanos = REFUSAL_PAUSE_NANOS;
            return waitNanos == Gate.NEVER ? LocalResponse.of(Failure.NOT_ALLOWED) : tooMany(waitNanos);
        }
        CorsPolicy cors = rules.cors();
        // Handle preflights first: browsers send them without credentials, and hide an error's status unless they
        // succeed.
        String method = cors != null && head.is("OPTIONS") ? head.value("access-control-request-method") : "";
        if (cors != null && !method.isEmpty()) {
            String allowed = cors.preflightLines(method, head.value("access-control-request-headers"));
            return new LocalResponse(HttpURLConnection.HTTP_NO_CONTENT, "No Content", allowed, null);
        }
        if (Boolean.TRUE.equals(rules.written().maintenance())) {
            return LocalResponse.of(Failure.MAINTENANCE, "Retry-After: 60\r\n");
        }
        Redirect redirect = rules.written().redirect();
        if (redirect != null) {
            int status = Objects.requireNonNullElse(redirect.status(), REDIRECT_STATUS);
            return new LocalResponse(status, "Redirect", "Location: " + moved(head, redirect.to()) + "\r\n", null);
        }
        long maxBytes = route.maxBodyBytes(loop.limits().maxRequestBodyBytes());
        return head.contentLength() > maxBytes
                ? LocalResponse.of(Failure.BODY_TOO_LARGE.with(maxBytes))
                : identify(head);
    }

    private static LocalResponse tooMany(long waitNanos) {
        long seconds = Math.ceilDiv(waitNanos, TimeUnit.SECONDS.toNanos(1));
        return LocalResponse.of(Failure.TOO_MANY_REQUESTS, "Retry-After: " + seconds + "\r\n");
    }

    private @Nullable LocalResponse identify(RequestHead head) {
        ClientAuthority authority = rules.authority();
        if (authority != null) {
            Optional<String> subject = client.subjectBy(authority);
            if (subject.isEmpty()) {
                rules.gate().refused(loop.meter(), client.ip(), "no certificate of clientAuthority");
                return LocalResponse.of(Failure.CERTIFICATE_NEEDED);
            }
            lines += "X-Forwarded-Client-Subject: " + subject.get() + "\r\n";
        }
        Passwords passwords = rules.passwords();
        if (passwords != null) {
            login = Passwords.Login.of(head.value("authorization")).orElse(null);
            if (login == null) {
                return NO_PASSWORD;
            }
            lines += passwords.knows(login.user()) ? "X-Forwarded-User: " + login.user() + "\r\n" : "";
        }
        return null;
    }

    /** Returns the path and query, with {@code beginning} in place of the route's path. */
    private String moved(RequestHead head, String beginning) {
        if (route.replacesWholePath()) {
            return beginning + head.query();
        }
        String rest =
                head.is("OPTIONS") && head.bytes()[head.pathStart()] == '*' ? "" : head.target(route.pathLength());
        if (!beginning.endsWith("/") && !beginning.startsWith("/") && !rest.isEmpty() && !rest.matches("[/?].*")) {
            return beginning + "/" + rest; // otherwise the rest would extend the host name
        }
        // Two leading slashes would name another host.
        return beginning + (beginning.endsWith("/") ? rest.replaceFirst("^[/\\\\]+", "") : rest);
    }

    /** Returns the rewritten request target, or null if it is unchanged. */
    @Nullable
    String target(RequestHead head) {
        String path = rules.written().rewritePath();
        return path == null ? null : moved(head, path);
    }

    boolean setsHost() {
        return rules.request().setsHost();
    }

    boolean drops(Fields head, int field) {
        for (int i = 0; i < retagged.size(); i++) {
            if (head.isNamed(field, retagged.get(i))) {
                return true;
            }
        }
        return rules.request().drops(head, field) || (login != null && head.isNamed(field, AUTHORIZATION));
    }

    /** Returns the header lines to add, each terminated by CR LF. */
    String lines() {
        return lines;
    }

    /** Passes the router's own response, or null to proceed, to the callback, now or later on the event loop. */
    void decide(Consumer<@Nullable LocalResponse> decided) {
        if (pauseNanos > 0) {
            loop.later(pauseNanos, () -> checkPassword(decided));
        } else {
            checkPassword(decided);
        }
    }

    private void checkPassword(Consumer<@Nullable LocalResponse> decided) {
        Passwords passwords = rules.passwords();
        if (verdict != null || passwords == null || login == null) {
            decided.accept(verdict);
            return;
        }
        CompletableFuture<Passwords.Verdict> check = passwords.check(login, loop.passwordWork());
        var _ = check.exceptionally(_ -> Passwords.Verdict.WRONG)
                .thenAcceptAsync(
                        outcome -> decided.accept(responseTo(outcome)),
                        check.isDone() ? Runnable::run : loop.eventLoop());
    }

    private @Nullable LocalResponse responseTo(Passwords.Verdict outcome) {
        if (outcome == Passwords.Verdict.RIGHT) {
            return null;
        }
        boolean isWrong = outcome == Passwords.Verdict.WRONG;
        rules.gate().refused(loop.meter(), client.ip(), isWrong ? "wrong password" : "too many passwords at once");
        return isWrong ? NO_PASSWORD : tooMany(1);
    }
}
