// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cli.application.Credentials;

/**
 * Decides which values belong in a Secret. Compose files pass most passwords as variables, which every user who can
 * read the Application would see. It guesses from names and patterns, so it can miss a secret.
 *
 * @param sources the variables from which the file's {@code secrets} are taken
 * @param files the files from which they are taken, and all {@code env_file} entries
 */
record Secrecy(Set<String> sources, Set<Path> files) {
    static final Secrecy BY_LOOKS = new Secrecy(Set.of(), Set.of());

    private static final Pattern CREDENTIAL = Pattern.compile("://[\\w.-]*+:[\\w.~%!+-]++@|PRIVATE KEY-----");

    static Secrecy of(ComposeProject project) {
        Collection<Value> secrets = project.get("secrets").fields().values();
        Stream<Value> envFiles = project.get("services").fields().values().stream()
                .flatMap(service -> service.get("env_file").items().stream())
                .map(file -> file.get("path"));
        return new Secrecy(
                secrets.stream()
                        .flatMap(secret -> secret.get("environment").texts().stream())
                        .collect(Collectors.toSet()),
                Stream.concat(secrets.stream().flatMap(secret -> secret.get("file").each().stream()), envFiles)
                        .map(project.files()::path)
                        .collect(Collectors.toSet()));
    }

    boolean coversFile(Path file) {
        return files.contains(file) || String.valueOf(file.getFileName()).matches("\\.env.*|\\.?htpasswd|.*\\.key");
    }

    boolean coversName(String variable) {
        return sources.contains(variable) || Credentials.isName(variable);
    }

    boolean covers(Value value) {
        return Credentials.hasPassword(value.text())
                || value.variables().entrySet().stream()
                        .anyMatch(used -> !used.getValue().isEmpty() && coversName(used.getKey()));
    }

    /** Stricter than {@link Credentials#hasPassword}: scripts and pages often contain {@code password=} without any secret. */
    static boolean hasCredential(String text) {
        return CREDENTIAL.matcher(text).find();
    }
}
