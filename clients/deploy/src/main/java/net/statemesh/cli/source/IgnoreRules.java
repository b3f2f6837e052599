// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** The patterns of ignore files. The last matching pattern decides. Instances are immutable. */
public final class IgnoreRules {
    public static final IgnoreRules NONE = new IgnoreRules(List.of());

    private static final Pattern TOKEN =
            Pattern.compile("(?<=^|/)\\*\\*/|(?<=^|/)\\*\\*$|\\*+|\\\\.|\\[[!^]?]?[^]]*]|.");

    private record Rule(Pattern path, boolean foldersOnly, boolean keeps) {}

    private final List<Rule> rules;

    private IgnoreRules(List<Rule> rules) {
        this.rules = rules;
    }

    /**
     * Returns these rules followed by those of a gitignore(5) file.
     *
     * @param folder the file's folder: empty, or a path with a trailing slash
     */
    public IgnoreRules andGit(String folder, byte[] file) {
        List<Rule> all = new ArrayList<>(rules);
        for (String line : lines(file)) {
            String glob = line.replaceFirst("^!", "").replaceFirst("(?<!\\\\) +$", "");
            boolean foldersOnly = glob.endsWith("/");
            glob = glob.replaceFirst("/$", "");
            String start = Pattern.quote(folder) + (glob.contains("/") ? "" : "(.*/)?");
            compiled(start + regex(glob.replaceFirst("^/", "")))
                    .ifPresent(path -> all.add(new Rule(path, foldersOnly, line.startsWith("!"))));
        }
        return new IgnoreRules(List.copyOf(all));
    }

    /**
     * Parses a .dockerignore file. Its patterns are anchored at the root, and also match everything below a matched
     * path.
     */
    public static IgnoreRules docker(byte[] file) {
        List<Rule> all = new ArrayList<>();
        for (String line : lines(file)) {
            String glob = cleaned(line.strip().replaceFirst("^!? *", ""));
            // In Docker, `**.log` also matches in subfolders.
            compiled(regex(glob.replaceAll("(?<=^|/)\\*\\*(?=[^/*])", "**/*")) + "(/.*)?")
                    .ifPresent(
                            path -> all.add(new Rule(path, false, line.strip().startsWith("!"))));
        }
        return new IgnoreRules(List.copyOf(all));
    }

    public boolean leavesOut(String path, boolean isFolder) {
        for (Rule rule : rules.reversed()) {
            if ((isFolder || !rule.foldersOnly()) && rule.path().matcher(path).matches()) {
                return !rule.keeps();
            }
        }
        return false;
    }

    /** Drops the patterns that match every name in a folder, which is given with a trailing slash. */
    public IgnoreRules withoutCatchAll(String folder) {
        // No pattern can name a file that is called NUL, so only a wildcard matches it.
        return new IgnoreRules(rules.stream()
                .filter(rule -> !rule.path().matcher(folder + '\0').matches())
                .toList());
    }

    public boolean hasExceptions() {
        return rules.stream().anyMatch(Rule::keeps);
    }

    /** Resolves {@code .}, {@code ..} and repeated slashes, as buildah does. */
    private static String cleaned(String glob) {
        List<String> parts = new ArrayList<>();
        for (String part : glob.split("/", -1)) {
            if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
                parts.removeLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }

    private static List<String> lines(byte[] file) {
        return SourceFiles.decoded(file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private static String regex(String glob) {
        return TOKEN.matcher(glob)
                .results()
                .map(token -> translated(token.group(), token.end() == glob.length()))
                .collect(Collectors.joining());
    }

    private static String translated(String token, boolean isLast) {
        if (token.equals("**/")) {
            return "(.*/)?";
        }
        if (token.startsWith("*")) {
            return token.equals("**") && isLast ? ".+" : "[^/]*";
        }
        if (token.startsWith("[") && token.length() > 1) {
            return "(?!/)["
                    + token.substring(1)
                            .replaceFirst("^!", "^")
                            .replace("[", "\\[")
                            .replace("&", "\\&");
        }
        return token.equals("?") ? "[^/]" : Pattern.quote(token.replaceFirst("^\\\\(?=.)", ""));
    }

    /** Returns empty for an invalid pattern such as {@code [z-a]}, which then matches nothing. */
    private static Optional<Pattern> compiled(String regex) {
        try {
            return Optional.of(Pattern.compile(regex, Pattern.DOTALL));
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }
}
