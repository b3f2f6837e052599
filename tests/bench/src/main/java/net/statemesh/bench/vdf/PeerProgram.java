// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.vdf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import net.statemesh.vdf.Form;

/** An outside program that answers each line {@code a b c times} with a line {@code a b c cpuNanos}: decimal numbers, reduced forms. */
final class PeerProgram implements Contestant, AutoCloseable {
    private final Process process;
    private Form form;

    PeerProgram(String program, Form start) throws IOException {
        process = new ProcessBuilder(program)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        form = start;
    }

    @Override
    public long square(int times) {
        String answer = ask(form.a() + " " + form.b() + " " + form.c() + " " + times);
        String[] words = answer.split(" ", -1);
        if (words.length != 4) {
            throw new IllegalStateException("the peer answered '" + answer + "' instead of 'a b c cpuNanos'");
        }
        form = new Form(new BigInteger(words[0]), new BigInteger(words[1]), new BigInteger(words[2]));
        return Long.parseLong(words[3]);
    }

    private String ask(String line) {
        try {
            Writer input = process.outputWriter(StandardCharsets.US_ASCII);
            input.write(line + "\n");
            input.flush();
            String answer = process.inputReader(StandardCharsets.US_ASCII).readLine();
            return answer == null ? "" : answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Form form() {
        return form;
    }

    @Override
    public void close() {
        process.destroy();
    }
}
