// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A bootstrap token of Kubernetes, with which a kubelet asks for its first certificate.
 *
 * @param id is no secret
 */
public record BootstrapToken(String id, String secret) {
    private static final String LETTERS = "abcdefghijklmnopqrstuvwxyz0123456789";
    private static final int ID_CHARS = 6;
    private static final int SECRET_CHARS = 16;
    private static final Pattern SHAPE =
            Pattern.compile("([a-z0-9]{" + ID_CHARS + "})\\.([a-z0-9]{" + SECRET_CHARS + "})");

    static BootstrapToken random(RandomGenerator random) {
        return new BootstrapToken(letters(random, ID_CHARS), letters(random, SECRET_CHARS));
    }

    static Optional<BootstrapToken> parse(String text) {
        Matcher parts = SHAPE.matcher(text);
        return parts.matches() ? Optional.of(new BootstrapToken(parts.group(1), parts.group(2))) : Optional.empty();
    }

    /** As the API server takes it, secret included. */
    public String revealed() {
        return id + "." + secret;
    }

    /** Of the Secret in {@code kube-system} that makes it valid. */
    public String secretName() {
        return "bootstrap-token-" + id;
    }

    @Override
    public String toString() {
        return id + ".…";
    }

    private static String letters(RandomGenerator random, int count) {
        return random.ints(count, 0, LETTERS.length())
                .mapToObj(index -> LETTERS.substring(index, index + 1))
                .collect(Collectors.joining());
    }
}
