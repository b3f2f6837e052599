// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.CharConversionException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncodingsTest {
    private static final String TEXT = "city: Zürich\nriver: 利根川\n";

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, false", "UTF-16LE, true", "UTF-16BE, false", "UTF-16BE, true"
    })
    void unicodeIsReadAsItWasMeant(Charset charset, boolean marked) throws CharConversionException {
        assertThat(Encodings.text(((marked ? "\uFEFF" : "") + TEXT).getBytes(charset)))
                .isEqualTo(TEXT);
    }

    @Test
    void otherEncodingsAreRefusedWithLineAndByte() {
        byte[] windows = "a: 1\ncity: Zürich\n".getBytes(Charset.forName("windows-1252"));
        assertThatThrownBy(() -> Encodings.text(windows))
                .isInstanceOf(CharConversionException.class)
                .hasMessage("line 2 has the byte 0xFC, which is not UTF-8");
    }

    @Test
    void nothingIsNothing() throws CharConversionException {
        assertThat(Encodings.text(new byte[0])).isEmpty();
        assertThat(Encodings.text(new byte[] {'a'})).isEqualTo("a");
    }
}
