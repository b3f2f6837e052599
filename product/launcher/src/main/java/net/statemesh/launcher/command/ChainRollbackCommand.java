// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.ChainErrors;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.validator.ChainRepair;
import net.statemesh.validator.ValidatorConfig;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code statemesh chain rollback --epoch N}. */
@Command(
        description = {
            "The node replays that epoch from its own events and fetches later epochs from other validators.",
            "On a chain with one validator, everything after that epoch is lost."
        },
        mixinStandardHelpOptions = true)
public final class ChainRollbackCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Option(names = "--epoch", required = true, paramLabel = "N", description = "First epoch to replay.")
    private int epoch;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file of the node (default: that of the zone's first validator).")
    private @Nullable Path config;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    public ChainRollbackCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws Exception {
        Path chosen = config;
        ValidatorConfig node = ValidatorConfig.read(chosen != null ? chosen : ofZone());
        if (!confirmation.given(session, question(epoch, ChainRepair.isAlone(node)))) {
            return 0;
        }
        long block = ChainRepair.rollBack(node, epoch);
        session.console().result("The node is at block " + block + ", where epoch " + epoch + " begins.");
        return 0;
    }

    private Path ofZone() throws IOException {
        ZoneFolder folder = ZoneChoice.existing(session);
        ZoneRecord.in(folder);
        String validator = ChainRecord.in(folder).stream()
                .flatMap(chain -> chain.validators().stream())
                .findFirst()
                .orElseThrow(() -> ChainErrors.zoneWithout(folder.root()))
                .name();
        RootOnly.require(
                session, command, "only root can change the chain's store, because a zone's validators run as root.");
        return folder.chain().resolve(validator).resolve("validator.json");
    }

    static String question(int epoch, boolean isAlone) {
        return "Roll the chain node back to the start of epoch " + epoch + "? "
                + (isAlone
                        ? "It is the only validator: all blocks and payments after that epoch are lost for good."
                        : "Later epochs must be fetched from other validators again.");
    }
}
