// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import net.statemesh.client.Submission;
import net.statemesh.evm.transaction.TransactionDraft;
import org.junit.jupiter.api.Test;

/** Clients of a chain build transactions, encode calls and filter JSON-RPC methods in one place each. */
class OneTransactionTest {
    private static final Pattern TRANSACTION_METHOD =
            Pattern.compile("\"eth_(estimateGas|gasPrice|sendRawTransaction)\"");

    /** A chain node builds its own transactions from its state, without JSON-RPC. */
    @Test
    void transactionsAreBuiltBySubmission() {
        noClasses()
                .that()
                .resideOutsideOfPackages("net.statemesh.evm..", "net.statemesh.ledger..", "net.statemesh.validator..")
                .and()
                .doNotBelongToAnyOf(Submission.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(TransactionDraft.class)
                .check(Rooms.CLASSES);
    }

    @Test
    void contractCallsAreEncodedByAbi() {
        noClasses()
                .that()
                .resideOutsideOfPackage("net.statemesh.contracts")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("com.esaulpaugh.headlong..")
                .check(Rooms.CLASSES);
    }

    /** Another fee policy or method list would name these methods. {@code Chain} reports a lost response as unconfirmed. */
    @Test
    void feesAndProxiedMethodsAreChosenInOnePlace() throws IOException {
        List<String> files = new ArrayList<>();
        for (Path module : Rooms.all().values()) {
            if (module.startsWith(Rooms.ROOT.resolve("tests")) || module.endsWith("validator")) {
                continue;
            }
            for (Path file : Rooms.sources(module)) {
                if (TRANSACTION_METHOD.matcher(Files.readString(file)).find()) {
                    files.add(file.getFileName().toString());
                }
            }
        }

        assertThat(files).containsExactlyInAnyOrder("Submission.java", "RpcFilter.java", "Chain.java");
    }
}
