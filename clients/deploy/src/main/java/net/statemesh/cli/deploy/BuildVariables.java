// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.ImageSource;
import net.statemesh.cli.source.PlanText;

/** Finds the variables that a build probably needs and does not receive. Pure. */
final class BuildVariables {
    private static final int MAX_NAMED = 10;
    private static final Pattern ARG = Pattern.compile("(?im)^\\h*ARG\\h+(.*)");

    /** Front-end frameworks copy the variables with these prefixes into the pages while they build them. */
    private static final Pattern OF_PAGES = Pattern.compile("(VITE|NEXT_PUBLIC|REACT_APP|GATSBY)_.*");

    private BuildVariables() {}

    /** Throws unless a build is given each variable that the image which it replaces was built with. */
    static void requireEarlier(JsonNode application, Set<String> given) {
        List<String> missing = ImageSource.of(application).stream()
                .flatMap(source -> source.buildVariables().stream())
                .filter(name -> !given.contains(name))
                .limit(MAX_NAMED)
                .map(PlanText::printable)
                .toList();
        if (!missing.isEmpty()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The running image was built with " + String.join(", ", missing) + ", which this build lacks.",
                    "--build-arg " + missing.getFirst() + "=VALUE",
                    "an empty value, to build without the variable");
        }
    }

    /**
     * Returns a warning for each missing variable.
     *
     * @param dockerfile empty if the sources have not been read
     * @param given the build variables of this build
     */
    static List<String> warnings(ApplicationSpec spec, String dockerfile, Set<String> given) {
        List<String> declared = ARG.matcher(dockerfile.replaceAll("\\\\\\h*\\R", " "))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split("\\h+", -1)))
                .map(word -> word.split("=", 2)[0])
                .toList();
        Set<String> missing = new TreeSet<>();
        spec.containers().getFirst().env().stream()
                .map(EnvVariable::name)
                // The deploy sets PORT by itself.
                .filter(name -> !name.equals("PORT"))
                .filter(name ->
                        declared.contains(name) || OF_PAGES.matcher(name).matches())
                .forEach(missing::add);
        missing.removeAll(given);
        return missing.stream()
                .limit(MAX_NAMED)
                .map(name -> PlanText.printable("  ! " + name
                        + " is set only when the application runs, because it is not a build variable"
                        + " → --build-arg " + name + "=VALUE"))
                .toList();
    }
}
