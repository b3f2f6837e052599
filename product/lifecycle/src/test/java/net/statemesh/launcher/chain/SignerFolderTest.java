// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.node.SigningLogFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerFolderTest {
    private static final SigningKey KEY = SigningKey.of(Word.ONE);
    private static final Word GENESIS = Word.ONE;

    @TempDir
    Path root;

    private SignerFolder signer;
    private Path former;
    private Path place;

    @BeforeEach
    void create() throws IOException {
        signer = new SignerFolder(root.resolve("signer"), Files.createDirectory(root.resolve("validator")));
        former = root.resolve("validator/validator.key");
        place = root.resolve("signer/validator.key");
    }

    @Test
    void joinNamesAKeyOutsideTheFolderOfTheNode() {
        Path own = Path.of("/srv/keys/signer.key");
        Path installed = Path.of("/var/lib/statemesh/signer/validator.key");

        assertThat(joined(Optional.empty())).isEqualTo(installed);
        assertThat(joined(configWith(ValidatorProgram.FOLDER.resolve("validator.key"))))
                .isEqualTo(installed);
        assertThat(joined(configWith(own))).isEqualTo(own);
    }

    @Test
    void newKeyArrivesWithTheRecordOfItsEarlierUse() throws IOException {
        Path given = root.resolve("given.key");
        Files.writeString(recordOf(given), "events");

        signer.install(new ChainJoin.Signer(KEY, given), place, GENESIS);

        assertSignsWith("events");
    }

    @Test
    void keyAndRecordOfAnEarlierReleaseMove() throws IOException {
        writeFormer("events");

        signer.adopt(former, GENESIS);

        assertSignsWith("events");
    }

    @Test
    void interruptedMoveIsFinished() throws IOException {
        writeFormer("events");
        Files.createDirectory(signer.folder());
        Files.move(former, place);

        assertThat(signer.addressOf(former)).hasValue(KEY.address());
        signer.adopt(former, GENESIS);

        assertSignsWith("events");
    }

    @Test
    void restoredFolderDoesNotRewindTheRecord() throws IOException {
        writeFormer("events");
        signer.adopt(former, GENESIS);
        Files.writeString(recordOf(place), "later events");
        writeFormer("events");

        signer.requireMovable(former);
        signer.adopt(former, GENESIS);

        assertSignsWith("later events");
    }

    @Test
    void keyOfAnotherAccountIsNotReplaced() throws IOException {
        writeFormer("events");
        signer.install(new ChainJoin.Signer(SigningKey.of(Word.of(2)), root.resolve("other.key")), place, GENESIS);

        assertThatThrownBy(() -> signer.requireMovable(former)).hasMessageContaining("cannot move");
    }

    private void writeFormer(String events) throws IOException {
        KeyFile.create(former, KEY, Optional.empty());
        Files.writeString(recordOf(former), events);
    }

    private void assertSignsWith(String events) throws IOException {
        assertThat(KeyFile.address(place)).isEqualTo(KEY.address());
        assertThat(recordOf(place)).hasContent(events);
        assertThat(signer.nodeFolder()).isEmptyDirectory();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(place)))
                .isEqualTo("rw-------");
    }

    private static Path recordOf(Path key) {
        return SigningLogFile.beside(key, GENESIS);
    }

    private Path joined(Optional<ValidatorConfig> present) {
        return new ChainJoin(root, Optional.of(new ChainJoin.Signer(KEY, root)), Optional.empty(), Optional.empty())
                .config(NetworkAccess.NONE, present)
                .validatorKey();
    }

    private Optional<ValidatorConfig> configWith(Path key) {
        return Optional.of(new ValidatorConfig(
                ValidatorProgram.FOLDER, root, key, null, null, List.of(), null, null, null, 0, 0, 0));
    }
}
