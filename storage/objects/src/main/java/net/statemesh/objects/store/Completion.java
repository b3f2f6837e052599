// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import net.statemesh.objects.protocol.Checksum;
import net.statemesh.objects.protocol.ChecksumAlgorithm;
import net.statemesh.objects.protocol.Hashes;
import net.statemesh.objects.protocol.Preconditions;
import net.statemesh.objects.protocol.S3Error;
import org.jspecify.annotations.Nullable;

/**
 * A request to complete an upload.
 *
 * @param checksum The checksum that the client states for the whole object.
 * @param size The size that the client states for the whole object, or -1.
 */
public record Completion(
        List<Choice> choices,
        @Nullable Checksum checksum,
        @Nullable String checksumType,
        long size,
        Preconditions conditions) {
    private static final long MIN_PART_BYTES = 5 << 20;

    /** A part as the client lists it. The entity tag has no quotes. */
    public record Choice(int number, String etag, @Nullable Checksum checksum) {}

    /** Returns the listed parts, after checking that they are the uploaded ones. */
    List<Part> choose(List<Part> uploaded) {
        Map<Integer, Part> byNumber = uploaded.stream().collect(Collectors.toMap(Part::number, part -> part));
        for (int i = 1; i < choices.size(); i++) {
            if (choices.get(i).number <= choices.get(i - 1).number) {
                throw S3Error.INVALID_PART_ORDER.with("The parts must be listed in ascending order of their numbers.");
            }
        }
        List<Part> chosen = new ArrayList<>();
        for (Choice choice : choices) {
            Part part = byNumber.get(choice.number);
            if (part == null
                    || !part.etag().equals(choice.etag)
                    || (choice.checksum != null && !choice.checksum.equals(part.checksum()))) {
                throw S3Error.INVALID_PART.with(
                        "Part " + choice.number + " was not uploaded, or has another ETag or checksum.");
            }
            if (part.size() < MIN_PART_BYTES && chosen.size() + 1 < choices.size()) {
                throw S3Error.ENTITY_TOO_SMALL.with("Part " + choice.number + " has " + part.size()
                        + " bytes, but every part except the last needs " + MIN_PART_BYTES + ".");
            }
            chosen.add(part);
        }
        if (size >= 0 && size != chosen.stream().mapToLong(Part::size).sum()) {
            throw S3Error.INVALID_REQUEST.with(
                    "The parts do not add up to x-amz-mp-object-size, which is " + size + ".");
        }
        return chosen;
    }

    String etag() {
        MessageDigest md5 = Hashes.digest("MD5");
        choices.forEach(choice ->
                md5.update(choice.etag.matches("[0-9a-f]{32}") ? HexFormat.of().parseHex(choice.etag) : new byte[0]));
        return HexFormat.of().formatHex(md5.digest()) + "-" + choices.size();
    }

    /** Combines the parts' checksums, and compares the result with the stated one. */
    @Nullable
    Checksum checksumOf(Upload.Settings settings, List<Part> parts) {
        ChecksumAlgorithm algorithm =
                settings.algorithm() != null || checksum == null ? settings.algorithm() : checksum.algorithm();
        if (algorithm == null) {
            return null;
        }
        List<Checksum> checksums = parts.stream()
                .map(Part::checksum)
                .filter(each -> each != null && each.algorithm() == algorithm)
                .toList();
        if (checksums.size() != parts.size()) {
            throw S3Error.INVALID_REQUEST.with(
                    "The request states a " + algorithm + " checksum, but not every part was uploaded with one.");
        }
        Checksum whole = checksums.getFirst();
        if (settings.isComposite() || !algorithm.isCrc()) {
            whole = Checksum.composite(checksums);
        } else {
            for (int i = 1; i < parts.size(); i++) {
                whole = whole.followedBy(checksums.get(i), parts.get(i).size());
            }
        }
        if (checksumType != null && !checksumType.equals(whole.type())) {
            throw S3Error.INVALID_REQUEST.with("x-amz-checksum-type is " + checksumType
                    + ", but the upload was created with " + whole.type() + ".");
        }
        whole.verify(checksum);
        return whole;
    }
}
