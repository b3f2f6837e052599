// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.dockerfile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.ImageErrors;
import org.jspecify.annotations.Nullable;

/** A parsed Dockerfile, with the values of its build arguments. */
public final class Dockerfile {
    private static final int MAX_STAGES = 64;
    private static final Pattern PROXY = Pattern.compile("(?i)(HTTPS?|FTP|ALL|NO)_PROXY");

    private final char escape;
    private final Map<String, String> given;
    private final Map<String, String> globals = new HashMap<>();
    private final Set<String> declared = new HashSet<>();
    private final List<Stage> stages = new ArrayList<>();

    /**
     * @param given the values of {@code --build-arg}
     * @param architecture such as amd64
     */
    public Dockerfile(String text, Map<String, String> given, String architecture) {
        this.given = given;
        for (String side : List.of("BUILD", "TARGET")) {
            globals.putAll(Map.of(
                    side + "PLATFORM",
                    "linux/" + architecture,
                    side + "OS",
                    "linux",
                    side + "ARCH",
                    architecture,
                    side + "VARIANT",
                    ""));
        }
        Parser parser = new Parser(text);
        escape = parser.escape();
        parser.instructions().forEach(instruction -> add(instruction, architecture));
        if (stages.isEmpty()) {
            throw new StateMeshException(
                    ImageErrors.BUILD_FAILED, "The Dockerfile has no FROM instruction.", "begin it with FROM IMAGE");
        }
    }

    /** Parses the instruction that a base image's ONBUILD has recorded. */
    public static List<Instruction> triggered(String text) {
        return new Parser(text).instructions();
    }

    public Words words(Instruction instruction, Map<String, String> variables) {
        return new Words(instruction, variables, escape);
    }

    /** The arguments that every stage has without declaring them. */
    public Map<String, String> predefined() {
        Map<String, String> proxies = new HashMap<>(given);
        proxies.keySet().removeIf(PROXY.asMatchPredicate().negate());
        return proxies;
    }

    /** The values that an ARG instruction sets. */
    public Map<String, String> declare(Words arg) {
        Map<String, String> values = new HashMap<>();
        for (String word : arg.raw()) {
            String[] parts = word.split("=", 2);
            String value = given.containsKey(parts[0])
                    ? given.get(parts[0])
                    : parts.length == 2 ? arg.expand(parts[1]) : globals.get(parts[0]);
            if (value != null) {
                values.put(parts[0], value);
            }
        }
        return values;
    }

    public List<String> unusedArguments() {
        return given.keySet().stream()
                .filter(name -> !declared.contains(name) && !PROXY.matcher(name).matches())
                .sorted()
                .toList();
    }

    /** The stages that the target needs, in their order, and last the target. A null target is the last stage. */
    public List<Stage> plan(@Nullable String target) {
        Stage last =
                target == null ? stages.getLast() : named(target, stages.size()).orElseThrow(() -> unknown(target));
        Set<Stage> needed = new HashSet<>(Set.of(last));
        for (Stage stage : stages.reversed()) {
            if (needed.contains(stage)) {
                parentOf(stage).ifPresent(needed::add);
                needed.addAll(sourcesOf(stage));
            }
        }
        return stages.stream().filter(needed::contains).toList();
    }

    public Optional<Stage> parentOf(Stage stage) {
        return named(stage.base(), stage.index());
    }

    /** The stages whose files this one copies or mounts. */
    public List<Stage> sourcesOf(Stage stage) {
        return stage.steps().stream()
                .flatMap(step -> Stream.concat(
                        step.flag("from").stream(),
                        step.flagValues("mount").stream()
                                .map(text -> Mount.parse(text).option("from", ""))))
                .flatMap(from -> from.contains("$")
                        ? stages.subList(0, stage.index()).stream() // The variable is not known yet.
                        : source(from, stage).stream())
                .toList();
    }

    /** The earlier stage that {@code --from} names or numbers. Empty if it names an image. */
    public Optional<Stage> source(String from, Stage user) {
        return from.matches("\\d{1,2}") && Integer.parseInt(from) < user.index()
                ? Optional.of(stages.get(Integer.parseInt(from)))
                : named(from, user.index());
    }

    private Optional<Stage> named(String name, int before) {
        return stages.subList(0, before).reversed().stream()
                .filter(stage -> !name.isEmpty() && stage.name().equalsIgnoreCase(name))
                .findFirst();
    }

    private void add(Instruction instruction, String architecture) {
        Words words = words(instruction, globals);
        if (instruction.keyword().equals("ARG")) {
            words.raw().forEach(word -> declared.add(word.split("=", 2)[0]));
        }
        if (instruction.keyword().equals("FROM")) {
            stages.add(stage(words, architecture));
        } else if (!stages.isEmpty()) {
            stages.getLast().steps().add(instruction);
        } else if (instruction.keyword().equals("ARG")) {
            globals.putAll(declare(words));
        } else {
            throw instruction.error("comes before the first FROM", "put only ARG there");
        }
    }

    private Stage stage(Words from, String architecture) {
        List<String> words = from.all();
        boolean isNamed = words.size() == 3 && words.get(1).equalsIgnoreCase("AS");
        if ((words.size() != 1 && !isNamed) || words.getFirst().isEmpty()) {
            throw from.instruction()
                    .error(
                            "does not name one image",
                            "write FROM IMAGE or FROM IMAGE AS NAME, and give each variable a value");
        }
        if (from.flag("platform")
                .filter(platform -> !platform.matches("(linux/)?" + architecture + "(/.*)?|linux|"))
                .isPresent()) {
            throw from.instruction()
                    .error("asks for another platform than the node's linux/" + architecture, "remove --platform");
        }
        if (stages.size() == MAX_STAGES) {
            throw from.instruction().error("exceeds the limit of " + MAX_STAGES + " stages", "use fewer stages");
        }
        return new Stage(
                stages.size(),
                isNamed ? words.get(2).toLowerCase(Locale.ROOT) : "",
                words.getFirst(),
                from.instruction(),
                new ArrayList<>());
    }

    private StateMeshException unknown(String target) {
        List<String> names =
                stages.stream().map(Stage::name).filter(name -> !name.isEmpty()).toList();
        return new StateMeshException(
                ImageErrors.BUILD_FAILED,
                "--target is '" + target + "', and the Dockerfile has no such stage.",
                List.of(names.isEmpty() ? "no stage has a name" : "its stages are " + String.join(", ", names)),
                List.of("name a stage with FROM IMAGE AS NAME"));
    }
}
