// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubPathsTest {
    @AutoClose
    private final Parts held = new Parts();

    @TempDir
    private Path volume;

    @TempDir
    private Path outside;

    @Test
    void missingFoldersGetTheModeOfTheVolumeAndFilesAreFound() throws IOException {
        Files.setPosixFilePermissions(volume, PosixFilePermissions.fromString("rwxrwxrwx"));

        Files.writeString(SubPaths.reach(volume, "a/./b", held).path().resolve("note"), "kept");

        assertThat(Files.getPosixFilePermissions(volume.resolve("a/b"))).hasSize(9);
        assertThat(SubPaths.reach(volume, "a/b/note", held).path()).hasContent("kept");
        assertThat(Files.isSameFile(SubPaths.reach(volume, ".", held).path(), volume))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"link", "link/made", "dangling", "a/../../b", "/b"})
    void nothingOutsideIsReachedOrMade(String subPath) throws IOException {
        Files.createSymbolicLink(volume.resolve("link"), outside);
        Files.createSymbolicLink(volume.resolve("dangling"), outside.resolve("made"));

        assertThatThrownBy(() -> SubPaths.reach(volume, subPath, held))
                .hasMessageMatching(".*(links are not followed|leads out of its volume)");
        assertThat(outside).isEmptyDirectory();
    }

    @Test
    void linkThatTakesItsPlaceAfterTheCheckChangesNothing() throws IOException {
        HeldPath part = SubPaths.reach(volume, "part", held);

        Files.move(volume.resolve("part"), volume.resolve("moved"));
        Files.createSymbolicLink(volume.resolve("part"), outside);

        assertThat(Files.isSameFile(part.path(), volume.resolve("moved"))).isTrue();
    }
}
