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

/** What the rules of its route make of one request. Its head is valid only while this is made and the forwarded one is written. */
final class RuledRequest {
    /** Who does not heed a refusal, and asks again at once, costs little. */
    private static final long REFUSAL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** A request waits so long for {@code bytesPerSecond} to leave room for it. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int REDIRECT_STATUS = 307;
    private static final byte[] AUTHORIZATION = Ascii.bytes("authorization");
    private static final List<String> CONDITIONS = List.of("if-match", "if-none-match");
    private static final OwnAnswer NO_PASSWORD = OwnAnswer.of(
            Failure.PASSWORD_NEEDED, "WWW-Authenticate: Basic realm=\"restricted\", charset=\"UTF-8\"\r\n");

    private final RouterLoop loop;
    private final PathRoute route;
    private final Rules rules;
    private final ClientConnection client;
    private final @Nullable OwnAnswer verdict;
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

    private @Nullable OwnAnswer judge(RequestHead head) {
        long waitNanos = rules.gate().admit(loop.meter(), client.ip());
        if (waitNanos == 0) {
            pauseNanos = rules.gate().sent(loop.meter(), client.ip(), 0);
            waitNanos = pauseNanos > MAX_PAUSE_NANOS ? pauseNanos : 0;
        }
        if (waitNanos > 0) {
            pauseNanos = REFUSAL_PAUSE_NANOS;
            return waitNanos == Gate.NEVER ? OwnAnswer.of(Failure.NOT_ALLOWED) : tooMany(waitNanos);
        }
        CorsPolicy cors = rules.cors();
        // browsers send it without credentials, and show an error's status only when it has passed
        String method = cors != null && head.is("OPTIONS") ? head.value("access-control-request-method") : "";
        if (cors != null && !method.isEmpty()) {
            String allowed = cors.preflightLines(method, head.value("access-control-request-headers"));
            return new OwnAnswer(HttpURLConnection.HTTP_NO_CONTENT, "No Content", allowed, null);
        }
        if (Boolean.TRUE.equals(rules.written().maintenance())) {
            return OwnAnswer.of(Failure.MAINTENANCE, "Retry-After: 60\r\n");
        }
        Redirect redirect = rules.written().redirect();
        if (redirect != null) {
            int status = Objects.requireNonNullElse(redirect.status(), REDIRECT_STATUS);
            return new OwnAnswer(status, "Redirect", "Location: " + moved(head, redirect.to()) + "\r\n", null);
        }
        long mostBytes = route.maxBodyBytes(loop.limits().maxRequestBodyBytes());
        return head.contentLength() > mostBytes ? OwnAnswer.of(Failure.BODY_TOO_LARGE.with(mostBytes)) : identify(head);
    }

    private static OwnAnswer tooMany(long waitNanos) {
        long seconds = Math.ceilDiv(waitNanos, TimeUnit.SECONDS.toNanos(1));
        return OwnAnswer.of(Failure.TOO_MANY_REQUESTS, "Retry-After: " + seconds + "\r\n");
    }

    private @Nullable OwnAnswer identify(RequestHead head) {
        ClientAuthority authority = rules.authority();
        if (authority != null) {
            Optional<String> subject = client.subjectBy(authority);
            if (subject.isEmpty()) {
                rules.gate().refused(loop.meter(), client.ip(), "no certificate of clientAuthority");
                return OwnAnswer.of(Failure.CERTIFICATE_NEEDED);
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

    /** Path and query, with {@code beginning} in place of the route's path. */
    private String moved(RequestHead head, String beginning) {
        if (route.replacesWholePath()) {
            return beginning + head.query();
        }
        String rest =
                head.is("OPTIONS") && head.bytes()[head.pathStart()] == '*' ? "" : head.target(route.pathLength());
        if (!beginning.endsWith("/") && !beginning.startsWith("/") && !rest.isEmpty() && !rest.matches("[/?].*")) {
            return beginning + "/" + rest; // or the rest would be part of the host
        }
        // two slashes at the beginning would name another host
        return beginning + (beginning.endsWith("/") ? rest.replaceFirst("^[/\\\\]+", "") : rest);
    }

    /** What the replica is asked for; null: what the client has. */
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

    /** For the replica, each with its end. */
    String lines() {
        return lines;
    }

    /** Tells the router's answer, or null for a request that goes on; at once, or later on the event loop. */
    void decide(Consumer<@Nullable OwnAnswer> decided) {
        if (pauseNanos > 0) {
            loop.later(pauseNanos, () -> checkPassword(decided));
        } else {
            checkPassword(decided);
        }
    }

    private void checkPassword(Consumer<@Nullable OwnAnswer> decided) {
        Passwords passwords = rules.passwords();
        if (verdict != null || passwords == null || login == null) {
            decided.accept(verdict);
            return;
        }
        CompletableFuture<Passwords.Verdict> check = passwords.check(login, loop.passwordWork());
        var _ = check.exceptionally(_ -> Passwords.Verdict.WRONG)
                .thenAcceptAsync(
                        outcome -> decided.accept(answerTo(outcome)),
                        check.isDone() ? Runnable::run : loop.eventLoop());
    }

    private @Nullable OwnAnswer answerTo(Passwords.Verdict outcome) {
        if (outcome == Passwords.Verdict.RIGHT) {
            return null;
        }
        boolean isWrong = outcome == Passwords.Verdict.WRONG;
        rules.gate().refused(loop.meter(), client.ip(), isWrong ? "wrong password" : "too many passwords at once");
        return isWrong ? NO_PASSWORD : tooMany(1);
    }
}
