// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.protocol.InvitationToken;

/** Finds the invitation that a word on the command line means. */
public final class InvitationFile {
    private static final int MAX_BYTES = 256 << 10;
    private static final String ENDING = ".invitation";

    private InvitationFile() {}

    /** What the invitation of a zone is called where nobody says otherwise. */
    public static Path of(String zone) {
        return Path.of(zone + ENDING);
    }

    /** {@code word} is a file, {@code -} for {@code input}, or the name of a zone whose invitation lies in one of {@code folders}. */
    public static NodeInvitation read(String word, InputStream input, List<Path> folders) {
        return InvitationJson.read(content(word, input, folders));
    }

    private static byte[] content(String word, InputStream input, List<Path> folders) {
        try (InputStream source = word.equals("-") ? input : Files.newInputStream(find(word, folders))) {
            byte[] content = source.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw InvitationJson.malformed("it is larger than " + (MAX_BYTES >> 10) + " KiB");
            }
            return content;
        } catch (IOException e) {
            throw notFound("the invitation '" + word + "' cannot be read.", List.of(e.toString()));
        }
    }

    private static Path find(String word, List<Path> folders) {
        if (word.strip().startsWith("{") || (InvitationToken.parse(word).isPresent() && !Files.exists(Path.of(word)))) {
            throw notFound(
                    "ZONE is the invitation itself, and other users of this machine can see arguments; pass its file instead.",
                    List.of());
        }
        List<Path> places = new ArrayList<>(List.of(Path.of(word)));
        if (Hostnames.isDnsLabel(word)) {
            folders.forEach(folder -> places.add(folder.resolve(of(word))));
        }
        return places.stream()
                .filter(place -> Files.exists(place) && !Files.isDirectory(place))
                .findFirst()
                .orElseThrow(() -> notFound(
                        "there is no invitation for '" + word + "'.",
                        places.stream()
                                .map(place -> "no file " + place.toAbsolutePath())
                                .toList()));
    }

    private static StateMeshException notFound(String sentence, List<String> evidence) {
        return new StateMeshException(
                InvitationErrors.NOT_FOUND,
                sentence,
                evidence,
                List.of(
                        "the administrator of a zone with control machines creates one with: statemesh zone invite",
                        "statemesh node join FILE, or - for standard input",
                        "a local zone, which `up` starts, cannot be joined"));
    }
}
