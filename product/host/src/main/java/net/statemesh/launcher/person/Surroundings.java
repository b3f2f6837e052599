// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.Environment;
import net.statemesh.cli.ZoneContext;

/** What surrounds a command that somebody has root do: his home folder, where his zones and his choices are, not root's. */
public final class Surroundings {
    private static final String STARTS_A_ZONE = "up";
    /** Java has it from the user database, whatever HOME says. */
    private static final Path ROOTS_HOME = Path.of(System.getProperty("user.home"));

    private final Environment process;
    private final Optional<Person> person;
    private final Path home;

    private Surroundings(Environment process, Optional<Person> person, Path home) {
        this.process = process;
        this.person = person;
        this.home = home;
    }

    /** Of this process, which was started with these words. */
    public static Surroundings of(Environment process, List<String> words) throws IOException {
        Optional<Person> person = Person.behindRoot(process.variables());
        return new Surroundings(
                process,
                person,
                person.isPresent() && process.home().equals(ROOTS_HOME)
                        ? home(person.get().home(), ROOTS_HOME, words.contains(STARTS_A_ZONE))
                        : process.home());
    }

    /** His own; root's where he has none, and while only root has a zone, from before people had theirs, unless one is being started. */
    static Path home(Path his, Path roots, boolean starting) throws IOException {
        boolean onlyRootHasZone =
                CurrentZone.in(his).isEmpty() && CurrentZone.in(roots).isPresent();
        return !Files.isDirectory(his) || (onlyRootHasZone && !starting) ? roots : his;
    }

    public Environment environment() {
        return new Environment(
                process.variables(),
                home,
                process.in(),
                process.out(),
                process.err(),
                process.inIsTerminal(),
                process.outIsTerminal(),
                process.errIsTerminal());
    }

    /** What a command has chosen for him is his to change. */
    public void giveChoices() throws IOException {
        if (person.isPresent() && !home.equals(ROOTS_HOME)) {
            giveChoices(person.get(), home);
        }
    }

    /** The file of his choices below a home folder, with the folder that it is in. */
    public static void giveChoices(Person person, Path home) throws IOException {
        person.own(home.resolve(".statemesh"));
        person.own(ZoneContext.fileIn(home));
    }
}
