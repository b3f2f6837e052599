// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.nio.file.Path;
import net.statemesh.acceptance.Actor;

/** A user who owns a project of the same name, and has their own home folder and login. */
record Customer(Setup setup, String name, Path zoneFolder) {
    /** Returns another customer of the same zone, who is not registered yet. */
    Customer sibling(String suffix) {
        return new Customer(setup, name + "-" + suffix, zoneFolder);
    }

    /** The administrator adds the user and the project, and the user logs in. */
    Customer register() {
        admin().ok("projects", "create", name, "--owner", name);
        return logIn();
    }

    /** The administrator adds only the user, who then logs in. */
    Customer logIn() {
        String script = """
                mkdir -p "$3"
                "$0" users add "$1" --data "$2" | tee "$3/credentials" | HOME=$3 "$0" login --data "$4"
                """;
        Actor user = actor();
        admin().run(
                        "bash",
                        "-eo",
                        "pipefail",
                        "-c",
                        script,
                        user.program(),
                        name,
                        zoneFolder.toString(),
                        user.home().toString(),
                        user.folder().toString())
                .succeeded();
        return this;
    }

    Actor actor() {
        Path home = setup.zone()
                .home()
                .resolve("customers")
                .resolve(zoneFolder.getFileName())
                .resolve(name);
        return new Actor(home, home.resolve("login"), setup.admin().program());
    }

    /** Returns the administrator of the customer's zone. */
    Actor admin() {
        return new Actor(setup.admin().home(), zoneFolder, setup.admin().program());
    }
}
