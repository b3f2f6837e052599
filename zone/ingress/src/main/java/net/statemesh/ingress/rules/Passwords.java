// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.rules;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import net.statemesh.ingress.http1.Ascii;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/** Basic authentication (RFC 7617). bcrypt is slow on purpose, so it runs away from the event loops, once for each password, and for few at a time. */
public final class Passwords {
    /** Of one route: guesses for one application cannot hold up the visitors of another for long. */
    private static final int MAX_UNDER_WAY = 4;

    private static final String SCHEME = "Basic ";
    private static final int MAX_HEADER_CHARS = 512;

    /** What came of a header. */
    public enum Verdict {
        RIGHT,
        WRONG,
        BUSY
    }

    /** What a client has sent. */
    public record Login(String user, String password) {
        /** Empty for any other value of {@code Authorization}. */
        public static Optional<Login> of(String header) {
            if (header.length() > MAX_HEADER_CHARS || !header.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
                return Optional.empty();
            }
            try {
                byte[] decoded = Base64.getDecoder()
                        .decode(header.substring(SCHEME.length()).strip());
                String[] parts = new String(decoded, StandardCharsets.ISO_8859_1).split(":", 2);
                return parts.length == 2 ? Optional.of(new Login(parts[0], parts[1])) : Optional.empty();
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return "Login[" + user + "]";
        }
    }

    private final Map<String, String> hashes = new HashMap<>();
    private final Map<String, byte[]> proven = new ConcurrentHashMap<>();
    private final Map<Login, CompletableFuture<Verdict>> underWay = new HashMap<>();

    Passwords(List<String> lines) {
        lines.stream().map(line -> line.split(":", 2)).forEach(parts -> hashes.put(parts[0], parts[1]));
    }

    public boolean knows(String user) {
        return hashes.containsKey(user);
    }

    /** Done at once for the password that was right last time. */
    public CompletableFuture<Verdict> check(Login login, Executor slowWork) {
        byte[] password = Ascii.bytes(login.password());
        if (MessageDigest.isEqual(password, proven.get(login.user()))) {
            return CompletableFuture.completedFuture(Verdict.RIGHT);
        }
        synchronized (underWay) {
            underWay.values().removeIf(CompletableFuture::isDone);
            try {
                return underWay.size() < MAX_UNDER_WAY || underWay.containsKey(login)
                        ? underWay.computeIfAbsent(
                                login,
                                _ -> CompletableFuture.supplyAsync(() -> verify(login.user(), password), slowWork))
                        : CompletableFuture.completedFuture(Verdict.BUSY);
            } catch (RejectedExecutionException _) {
                return CompletableFuture.completedFuture(Verdict.BUSY);
            }
        }
    }

    /** An unknown user takes as long as a known one. */
    private Verdict verify(String user, byte[] password) {
        String hash = hashes.getOrDefault(user, hashes.values().iterator().next());
        if (!OpenBSDBCrypt.checkPassword(hash, password) || !knows(user)) {
            return Verdict.WRONG;
        }
        proven.put(user, password);
        return Verdict.RIGHT;
    }
}
