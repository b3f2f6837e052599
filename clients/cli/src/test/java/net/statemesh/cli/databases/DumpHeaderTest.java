// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DumpHeaderTest {
    private static final String SETTING = "SET transaction_timeout = 0;";

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void settingLeavesTheHeaderButNotTheData(String lineEnd) throws IOException {
        String dump = """
                --
                -- PostgreSQL database dump
                --

                \\restrict abc123

                SET statement_timeout = 0;
                %s
                SET client_encoding = 'LATIN1';
                COPY public.notes (text) FROM stdin;
                SET transaction_timeout = 0;
                Grüße
                \\.
                """.replace("\n", lineEnd);

        assertThat(portable(dump.formatted(SETTING))).isEqualTo(dump.formatted(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "SELECT 1", "SET transaction_timeout = 5000;\n", "SELECT '\n" + SETTING + "\n';\n"})
    void otherScriptsStayAsTheyAre(String script) throws IOException {
        assertThat(portable(script)).isEqualTo(script);
    }

    @Test
    void longLineStaysWhole() throws IOException {
        String script = "-- " + "x".repeat(100_000) + "\nSELECT 1;\n";

        assertThat(portable(script)).isEqualTo(script);
    }

    private static String portable(String script) throws IOException {
        byte[] sent = DumpHeader.portable(new ByteArrayInputStream(script.getBytes(StandardCharsets.ISO_8859_1)))
                .readAllBytes();
        return new String(sent, StandardCharsets.ISO_8859_1);
    }
}
