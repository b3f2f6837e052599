// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import net.statemesh.machine.Json;

/** Encodes the rows of evidence as the format version, a colon, and a gzipped JSON array in Base64. */
final class Payloads {
    private static final String VERSION = "1:";
    private static final ObjectReader JSON =
            Json.standard().reader(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    private Payloads() {}

    static String encode(List<? extends Interval> rows) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(Json.bytes(rows));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return VERSION + Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    static <T extends Interval> List<T> decode(Evidence evidence, Class<T[]> type, int maxBytes) {
        if (!evidence.payload().startsWith(VERSION)) {
            throw MeteringErrors.invalid(evidence, "its format version is unknown");
        }
        String encoded = evidence.payload().substring(VERSION.length());
        try (InputStream gzip =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(encoded)))) {
            T[] rows = JSON.readValue(gzip.readNBytes(maxBytes), type);
            if (rows == null || !Arrays.stream(rows).allMatch(row -> row != null && isWithin(row, evidence))) {
                throw MeteringErrors.invalid(evidence, "an interval is empty or lies outside the record");
            }
            return List.of(rows);
        } catch (IOException | IllegalArgumentException e) {
            throw MeteringErrors.invalid(evidence, "its payload is malformed or larger than " + maxBytes + " bytes");
        }
    }

    private static boolean isWithin(Interval row, Interval whole) {
        return whole.from() <= row.from() && row.from() < row.to() && row.to() <= whole.to();
    }
}
