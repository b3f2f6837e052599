// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/**
 * Read access to the files of a project. Contents are read on each use, and the reader may return only the start of a
 * large file.
 *
 * @param paths relative paths with forward slashes
 * @param reader returns a file's bytes, or empty if it does not exist
 */
public record SourceFiles(SortedSet<String> paths, Function<String, Optional<byte[]>> reader) {
    private static final ObjectReader JSON = Json.standard().reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    /** Names that mean the same to a shell, to a Dockerfile and to a file system. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.][\\w./-]*");

    private static final Pattern NOT_THE_APPLICATION = Pattern.compile(
            "(^|/)(tests?|testdata|examples?|docs?|vendor|site-packages|\\.[^/]+)/|(^|/)(conftest|test_[^/]*)\\.py$|_test\\.\\w+$");
    private static final int MAX_SEARCHED = 2000;

    boolean has(String path) {
        return paths.contains(path);
    }

    boolean hasFolder(String path) {
        return !paths.subSet(path + "/", path + "0").isEmpty();
    }

    List<String> present(String... candidates) {
        return Stream.of(candidates).filter(this::has).toList();
    }

    Optional<String> first(String... candidates) {
        return present(candidates).stream().findFirst();
    }

    /**
     * Returns a limited number of matching paths, shallowest first. It omits tests, examples, docs, hidden folders,
     * vendored code, and names that are unsafe in shell commands.
     */
    List<String> matching(String regex) {
        return paths.stream()
                .filter(Pattern.compile(regex).asMatchPredicate())
                .filter(path ->
                        isPlain(path) && !NOT_THE_APPLICATION.matcher(path).find())
                .sorted(Comparator.comparingLong(
                        path -> path.chars().filter(letter -> letter == '/').count()))
                .limit(MAX_SEARCHED)
                .toList();
    }

    static boolean isPlain(String name) {
        return PLAIN_NAME.matcher(name).matches();
    }

    /** Returns a file's text with LF line endings, or an empty string if it does not exist. */
    String text(String path) {
        return reader.apply(path).map(SourceFiles::decoded).orElse("");
    }

    /** Returns the first group of the first match, in multiline mode. */
    Optional<String> find(String path, String regex) {
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(text(path))
                .results()
                .map(match -> match.group(1))
                .findFirst();
    }

    boolean containsMatch(String path, String regex) {
        return find(path, "(" + regex + ")").isPresent();
    }

    JsonNode json(String path) {
        String problem = "is not a JSON object";
        try {
            JsonNode read = JSON.readTree(text(path));
            if (read.isObject()) {
                return read;
            }
        } catch (JacksonException e) {
            problem = "is not valid JSON"
                    + (e.getLocation() == null
                            ? ""
                            : " at line " + e.getLocation().getLineNr()) + ": "
                    + e.getOriginalMessage().lines().findFirst().orElse("");
        }
        throw SourceErrors.malformed(path, problem, "fix the file and deploy again");
    }

    /**
     * Decodes text, honouring a byte order mark. Windows editors write one, and PowerShell's {@code >} writes UTF-16.
     */
    static String decoded(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xff) << 8 | (bytes[1] & 0xff);
        String text =
                new String(bytes, mark == 0xfffe || mark == 0xfeff ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
        return text.substring(text.startsWith("\uFEFF") ? 1 : 0)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
    }
}
