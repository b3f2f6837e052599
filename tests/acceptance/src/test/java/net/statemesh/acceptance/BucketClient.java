// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Third-party S3 clients with nothing but the variables that {@code buckets keys --show} prints. */
public record BucketClient(Actor owner, Map<String, String> variables) {
    private static final String BOTO = Path.of(
                    System.getProperty("statemesh.root", "."), "tests/acceptance/src/test/resources/buckets/client.py")
            .toString();

    public static BucketClient of(Actor owner, String project, String bucket, String key) {
        Map<String, String> variables = new TreeMap<>(Map.of("AWS_EC2_METADATA_DISABLED", "true"));
        owner.statemesh("buckets", "keys", bucket, "--show", key, "--project", project, "-o", "json")
                .json()
                .forEachEntry((name, value) -> variables.put(name, value.asText()));
        assertThat(variables.get("AWS_ENDPOINT_URL_S3")).contains(".localhost:");
        return new BucketClient(owner, variables);
    }

    public BucketClient with(String variable, String value) {
        Map<String, String> changed = new TreeMap<>(variables);
        changed.put(variable, value);
        return new BucketClient(owner, changed);
    }

    public String endpoint() {
        return variables.get("AWS_ENDPOINT_URL_S3");
    }

    public String authority() {
        return variables.get("AWS_CA_BUNDLE");
    }

    public Shell.Result run(String... command) {
        Shell shell = owner.shell();
        variables.forEach(shell::with);
        return shell.run(command);
    }

    /** Older releases of the AWS CLI do not read the endpoint from the environment. */
    public Shell.Result aws(String... arguments) {
        return run(concat(Stream.of("aws", "--endpoint-url", endpoint()), arguments));
    }

    Shell.Result boto(String... arguments) {
        return run(concat(Stream.of("python3", BOTO), arguments));
    }

    /** Uploads in the background, and appends each acknowledged key to the journal. */
    Companion load(Path journal) {
        Path script = journal.resolveSibling("load.sh");
        StringBuilder text = new StringBuilder();
        variables.forEach((name, value) -> text.append("export %s='%s'\n".formatted(name, value)));
        try {
            Files.writeString(script, text + "exec python3 \"$@\"\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Companion.process(
                journal.resolveSibling("load.log"), "sh", script.toString(), BOTO, "load", journal.toString());
    }

    private static String[] concat(Stream<String> first, String... rest) {
        return Stream.concat(first, Stream.of(rest)).toArray(String[]::new);
    }
}
