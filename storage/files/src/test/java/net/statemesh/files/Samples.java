// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Content and assertions that several tests share. */
final class Samples {
    private Samples() {}

    static byte[] text(String text) {
        return text.getBytes(UTF_8);
    }

    /** Returns incompressible bytes that depend on the size alone. More than 128 KiB are uploaded by the client, and less are staged. */
    static byte[] noise(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    static void assertFails(Errno errno, Runnable operation) {
        assertThatThrownBy(operation::run)
                .isInstanceOfSatisfying(
                        ErrnoException.class, e -> assertThat(e.errno()).isEqualTo(errno));
    }

    static void assertFails(ErrorCode code, String text, ThrowingCallable operation) {
        assertThatThrownBy(operation).isInstanceOfSatisfying(StateMeshException.class, e -> {
            assertThat(e.code()).isEqualTo(code);
            assertThat(e.sentence() + e.evidence()).contains(text);
        });
    }
}
