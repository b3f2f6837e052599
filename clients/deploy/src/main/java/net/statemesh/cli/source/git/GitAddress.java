// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import org.jspecify.annotations.Nullable;

/**
 * A git source in Docker's form {@code URL[#REF][:FOLDER]}, with its credentials split off. Only {@link #parse}
 * validates, and {@link GitCheckout} checks that the folder is inside the repository. {@code toString} omits the
 * credentials.
 *
 * @param url without user and password, if it is an HTTP URL
 * @param ref a branch, tag or commit, or empty for the default branch
 * @param folder a folder in the repository, or empty for its root
 * @param user a user name or token, or empty
 * @param password a password, or empty
 */
public record GitAddress(String url, String ref, String folder, String user, String password) {
    private static final Pattern HTTP = Pattern.compile(
            "(?i)(https?://)(?:([^/:#]*)(?::([^/#]*))?@)?([\\w.-]+(?::\\d+)?|\\[[\\da-f:]+](?::\\d+)?)(/[^?@\\s]*)");
    private static final Pattern OTHER = Pattern.compile(
            "(?:ssh|git|file)://(?:[\\w.-]+@)?(?!-)[^@?]+|(?:[\\w.][\\w.-]*@)?\\w[\\w.-]*:(?!//|:)[^@?]+|[^:@-][^:]*|\\.{0,2}/.*");

    /** Git would take a leading hyphen for an option, and a leading plus sign for part of a refspec. */
    private static final Pattern FRAGMENT = Pattern.compile("((?![-+./])[^\\s:~^?*\\[\\\\]*)(?::(.*))?");

    /** Parses an address. Errors never quote it, because any part of a malformed address could be the password. */
    public static GitAddress parse(String text) {
        String[] parts = text.split("#", 2);
        Matcher fragment = FRAGMENT.matcher(parts.length == 2 ? parts[1] : "");
        Matcher http = HTTP.matcher(parts[0]);
        if (text.matches("(?s).*\\p{Cc}.*")
                || !(http.matches() || OTHER.matcher(parts[0]).matches())
                || !fragment.matches()) {
            throw malformed();
        }
        String folder = Objects.requireNonNullElse(fragment.group(2), "");
        return http.matches()
                ? new GitAddress(
                        http.group(1) + http.group(4) + http.group(5),
                        fragment.group(1),
                        folder,
                        decoded(http.group(2)),
                        decoded(http.group(3)))
                : new GitAddress(parts[0], fragment.group(1), folder, "", "");
    }

    /** Returns the address with other credentials. Hosts that ignore the user of a token still require one. */
    public GitAddress withLogin(String name, String token) {
        if ((name.strip() + token.strip()).matches("(?s).*\\p{Cc}.*")) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The user or the token of the repository has a control character.",
                    "enter each on one line");
        }
        return new GitAddress(
                url, ref, folder, name.isBlank() && !token.isBlank() ? "x-access-token" : name.strip(), token.strip());
    }

    /** Returns the part of the credentials that is secret, or empty. A user without a password is usually a token. */
    public String secret() {
        return password.isEmpty() || password.equals("x-oauth-basic") ? user : password;
    }

    /** Returns the name of the subfolder, or else of the repository. */
    public String name() {
        String path = folder.matches("[./]*") ? url.replaceFirst("/?(\\.git)?/*$", "") : folder.replaceFirst("/+$", "");
        return path.replaceFirst(".*[/:]", "");
    }

    /** Returns the scheme, host and port of an HTTP URL. */
    public String server() {
        return url.replaceFirst("(?<=[^:/])/.*", "");
    }

    /** Masks the secret in {@code text}. */
    String masked(String text) {
        String secret = secret();
        return secret.isEmpty() ? text : text.replace(secret, "***");
    }

    @Override
    public String toString() {
        return url + (ref.isEmpty() && folder.isEmpty() ? "" : "#" + ref) + (folder.isEmpty() ? "" : ":" + folder);
    }

    private static String decoded(@Nullable String part) {
        if (part != null && part.matches(".*%(?![2-9a-fA-F]\\p{XDigit}).*")) {
            throw malformed();
        }
        return part == null ? "" : URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static StateMeshException malformed() {
        return new StateMeshException(
                CliErrors.USAGE,
                "The repository's address is not valid: the accepted values are https://[USER:PASSWORD@]HOST/PATH, ssh://HOST/PATH, USER@HOST:PATH and a folder, each with #REF, #REF:FOLDER or #:FOLDER.",
                List.of("it is not shown, as it may have a password in it"),
                List.of("in a password, write / as %2F, # as %23 and % as %25"));
    }
}
