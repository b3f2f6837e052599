// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** What a call has returned, or a struct in it; fields are counted from 0. Whatever does not fit the bytes is an IllegalArgumentException. */
final class ReturnedWords {
    private final Bytes output;
    private final long start;

    ReturnedWords(Bytes output) {
        this(output, 0);
    }

    private ReturnedWords(Bytes output, long start) {
        this.output = output;
        this.start = start;
    }

    /** The arguments of an error, which follow its selector. */
    static ReturnedWords ofError(Bytes output) {
        return new ReturnedWords(output, Integer.BYTES);
    }

    Word word(int field) {
        long offset = start + (long) field * Word.BYTES;
        if (offset + Word.BYTES > output.size()) {
            throw new IllegalArgumentException("no word at byte " + offset + " of " + output.size());
        }
        return Word.read(output.shared(), (int) offset);
    }

    long number(int field) {
        return word(field).w0();
    }

    /** An offset, a length, or another small number. */
    int count(int field) {
        Word word = word(field);
        if (!word.fitsLong() || word.w0() > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    word + " at byte " + (start + (long) field * Word.BYTES) + " is neither an offset nor a length");
        }
        return (int) word.w0();
    }

    /** What the field points to: a struct with texts in it. */
    ReturnedWords struct(int field) {
        return new ReturnedWords(output, start + count(field));
    }

    /** An array of single words. */
    List<Word> array(int field) {
        return items(field, ReturnedWords::word);
    }

    List<ReturnedWords> structs(int field) {
        return items(field, ReturnedWords::struct);
    }

    byte[] bytes(int field) {
        ReturnedWords tail = struct(field);
        long from = tail.start + Word.BYTES;
        long to = from + tail.count(0);
        if (to > output.size()) {
            throw new IllegalArgumentException("no byte " + to + " among " + output.size());
        }
        return Arrays.copyOfRange(output.shared(), (int) from, (int) to);
    }

    String text(int field) {
        return new String(bytes(field), StandardCharsets.UTF_8);
    }

    private <T> List<T> items(int field, BiFunction<ReturnedWords, Integer, T> item) {
        ReturnedWords tail = struct(field);
        int count = tail.count(0);
        if (count > output.size() / Word.BYTES) {
            throw new IllegalArgumentException(
                    "an array of " + count + " words cannot be in " + output.size() + " bytes");
        }
        ReturnedWords items = new ReturnedWords(output, tail.start + Word.BYTES);
        return IntStream.range(0, count).mapToObj(i -> item.apply(items, i)).toList();
    }
}
