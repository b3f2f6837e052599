// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.process.Command;
import org.jspecify.annotations.Nullable;

/**
 * The database of a browser (NSS), changed with certutil.
 *
 * @param owner whose it is where root changes it
 */
record NssStore(String readers, Path place, @Nullable Person owner) implements TrustStore {
    static final String TOOL = "certutil";
    /** It may vouch for servers, and for nothing else. */
    private static final String FOR_SERVERS = "C,,";

    @Override
    public boolean holds(Authority authority) {
        return Command.attempt(command("-L", "-n", authority.name())).succeeded();
    }

    @Override
    public void add(Authority authority) {
        Command.run(command("-A", "-a", "-t", FOR_SERVERS, "-n", authority.name()), authority.pem());
    }

    @Override
    public void remove(Authority authority) throws IOException {
        Command.run(command("-D", "-n", authority.name()));
    }

    /** Makes an empty one. */
    void create() {
        Command.run(as(List.of("mkdir", "-p", "-m", "700", place.toString())));
        Command.run(command("-N", "--empty-password"));
    }

    private List<String> command(String... words) {
        List<String> command = new ArrayList<>(List.of(TOOL, "-d", "sql:" + place));
        command.addAll(List.of(words));
        return as(command);
    }

    private List<String> as(List<String> command) {
        return owner == null ? command : owner.command(command);
    }
}
