// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.objects.protocol.BlockInput;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;

/**
 * Reads a {@code multipart/form-data} body (RFC 7578) as a sequence of streams. Netty's decoder would write the whole
 * file to disk before the form's signature can be checked.
 */
final class FormReader extends BlockInput {
    private static final int MAX_FIELDS_BYTES = 20 << 10;
    private static final Pattern BOUNDARY =
            Pattern.compile("(?i)multipart/form-data *;.*\\bboundary=\"?([^\";]{1,70}).*");
    private static final Pattern NAME =
            Pattern.compile("(?im)^content-disposition:.*?[; ]name=(?:\"([^\"]*)\"|([^;\\s]+))");
    private static final Pattern FILE_NAME = Pattern.compile("(?im)^content-disposition:.*?[; ]filename=\"([^\"]*)\"");

    private final InputStream body;
    private final byte[] delimiter;
    private final byte[] buffer = new byte[32 << 10];
    private int start;
    private int end;
    /** The bytes from {@link #start} to here are known to be content. */
    private int safe;

    private int fieldBytes;
    private String fileName = "";

    FormReader(InputStream body, String contentType) {
        Matcher boundary = BOUNDARY.matcher(contentType);
        if (!boundary.matches()) {
            throw S3Error.MALFORMED_POST_REQUEST.with("A POST to a bucket must be multipart/form-data.");
        }
        this.body = body;
        this.delimiter = ("\r\n--" + boundary.group(1)).getBytes(ISO_8859_1);
        // The first delimiter has no line break before it.
        buffer[end++] = '\r';
        buffer[end++] = '\n';
    }

    /** Returns the fields before the file by their lowercase names. Afterwards, this stream is the file's content. */
    Map<String, String> readFields() throws IOException {
        Map<String, String> fields = new TreeMap<>();
        value();
        while (true) {
            String headers = partHeaders();
            Matcher name = NAME.matcher(headers);
            if (!name.find()) {
                throw malformed("A part of the form has no name.");
            }
            String field = requireNonNullElse(name.group(1), name.group(2)).toLowerCase(Locale.ROOT);
            if (field.equals("file")) {
                Matcher file = FILE_NAME.matcher(headers);
                fileName = file.find()
                        ? file.group(1)
                                .substring(Math.max(
                                                file.group(1).lastIndexOf('/'),
                                                file.group(1).lastIndexOf('\\'))
                                        + 1)
                        : "";
                return fields;
            }
            if (fields.put(field, value()) != null) {
                throw malformed("The field " + field + " occurs more than once.");
            }
        }
    }

    String fileName() {
        return fileName;
    }

    private String value() throws IOException {
        byte[] value = readNBytes(MAX_FIELDS_BYTES + 1);
        spend(value.length);
        return text(value);
    }

    private String partHeaders() throws IOException {
        start += delimiter.length;
        safe = start;
        StringBuilder headers = new StringBuilder();
        while (headers.indexOf("\r\n\r\n", Math.max(0, headers.length() - 4)) < 0) {
            fill(1);
            spend(1);
            headers.append((char) (buffer[start++] & 0xff));
            if (headers.length() == 2 && headers.toString().equals("--")) {
                throw S3Error.INVALID_ARGUMENT.with("The form needs a field named file.");
            }
        }
        safe = start;
        return text(headers.toString().getBytes(ISO_8859_1));
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (safe == start) {
            fill(delimiter.length);
            while (safe <= end - delimiter.length
                    && !(buffer[safe] == '\r'
                            && Arrays.equals(buffer, safe, safe + delimiter.length, delimiter, 0, delimiter.length))) {
                safe++;
            }
            if (safe == start) {
                return -1;
            }
        }
        int count = Math.min(length, safe - start);
        System.arraycopy(buffer, start, into, offset, count);
        start += count;
        return count;
    }

    private void fill(int wanted) throws IOException {
        while (end - start < wanted) {
            System.arraycopy(buffer, start, buffer, 0, end - start);
            end -= start;
            start = 0;
            safe = 0;
            int count = body.read(buffer, end, buffer.length - end);
            if (count < 0) {
                throw malformed("The form ends before its last boundary.");
            }
            end += count;
        }
    }

    private void spend(int bytes) {
        fieldBytes += bytes;
        if (fieldBytes > MAX_FIELDS_BYTES) {
            throw malformed("The fields before the file must have at most " + MAX_FIELDS_BYTES + " bytes.");
        }
    }

    private static String text(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw malformed("The fields of the form must be UTF-8.");
        }
    }

    private static S3Exception malformed(String message) {
        return S3Error.MALFORMED_POST_REQUEST.with(message);
    }
}
