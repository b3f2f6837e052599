// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.builder.dockerfile.Dockerfile;
import net.statemesh.builder.dockerfile.Instruction;
import net.statemesh.builder.dockerfile.Words;
import net.statemesh.images.LayeredImage;

/** The configuration of the image that a stage is building (OCI image specification, Image Configuration). */
final class ImageConfig {
    private static final String USUAL_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
    private static final Pattern PORTS = Pattern.compile("(?i)(?:.*:)?(\\d{1,5})(?:-(\\d{1,5}))?(?:/(tcp|udp|sctp))?");
    private static final int MAX_PORT = 65_535;

    private final ObjectNode document;
    private final ObjectNode config;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private boolean hasOwnCommand;

    ImageConfig(ObjectNode base) {
        document = base.deepCopy().without(List.of("history", "container", "container_config", "created"));
        document.put("architecture", LayeredImage.ARCHITECTURE).put("os", "linux");
        config = document.withObjectProperty("config");
        texts("Env").stream()
                .map(pair -> pair.split("=", 2))
                .forEach(pair -> environment.put(pair[0], pair.length == 2 ? pair[1] : ""));
        environment.putIfAbsent("PATH", USUAL_PATH);
    }

    /** Returns the base image's ONBUILD instructions, which this image does not pass on. */
    List<Instruction> takeTriggers() {
        List<String> triggers = texts("OnBuild");
        config.remove("OnBuild");
        return triggers.stream()
                .flatMap(text -> Dockerfile.triggered(text).stream())
                .toList();
    }

    Map<String, String> environment() {
        return Collections.unmodifiableMap(environment);
    }

    String user() {
        return config.path("User").asText("");
    }

    /** Makes a path absolute. A slash at its end stays. */
    String absolute(String path) {
        return path.startsWith("/") ? path : config.path("WorkingDir").asText("") + "/" + path;
    }

    /** The command line of RUN, CMD or ENTRYPOINT. */
    List<String> command(Instruction instruction) {
        return instruction.execForm().orElseGet(() -> inShell(instruction.arguments()));
    }

    List<String> inShell(String script) {
        List<String> shell = texts("Shell");
        return Stream.concat(shell.isEmpty() ? Stream.of("/bin/sh", "-c") : shell.stream(), Stream.of(script))
                .toList();
    }

    /** Applies an instruction that changes no file. */
    void apply(Words words) {
        Instruction instruction = words.instruction();
        switch (instruction.keyword()) {
            case "ENV" -> environment.putAll(words.pairs());
            case "LABEL" -> words.pairs().forEach(config.withObjectProperty("Labels")::put);
            case "USER" -> config.put("User", words.whole());
            case "WORKDIR" ->
                config.put(
                        "WorkingDir",
                        Path.of(absolute(words.whole())).normalize().toString());
            case "STOPSIGNAL" -> config.put("StopSignal", words.whole());
            case "VOLUME" -> words.all().forEach(config.withObjectProperty("Volumes")::putObject);
            case "EXPOSE" ->
                words.all().stream()
                        .flatMap(Pattern.compile("\\s+")::splitAsStream)
                        .filter(ports -> !ports.isEmpty())
                        .forEach(ports -> expose(instruction, ports));
            case "CMD" -> {
                hasOwnCommand = true;
                setTexts("Cmd", command(instruction));
            }
            case "ENTRYPOINT" -> {
                setTexts("Entrypoint", command(instruction));
                if (!hasOwnCommand) {
                    config.remove("Cmd");
                }
            }
            case "SHELL" ->
                setTexts(
                        "Shell",
                        instruction
                                .execForm()
                                .orElseThrow(() -> instruction.error(
                                        "is not a JSON array", "write SHELL [\"/bin/bash\", \"-c\"]")));
            case "ONBUILD" -> config.withArrayProperty("OnBuild").add(instruction.arguments());
            case "MAINTAINER" -> document.put("author", instruction.arguments());
            case "HEALTHCHECK" -> {} // Nodes ignore it, as every Kubernetes does.
            default -> throw instruction.error("cannot be carried out here", "remove it from the base image's ONBUILD");
        }
    }

    LayeredImage with(List<LayeredImage.LayerFile> layers) {
        setTexts(
                "Env",
                environment.entrySet().stream()
                        .map(pair -> pair.getKey() + "=" + pair.getValue())
                        .toList());
        ArrayNode diffIds = document.putObject("rootfs").put("type", "layers").putArray("diff_ids");
        layers.forEach(layer -> diffIds.add(layer.diffId().value()));
        return new LayeredImage(document.deepCopy(), layers);
    }

    private void expose(Instruction instruction, String ports) {
        Matcher range = PORTS.matcher(ports);
        int first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
        int last = first == 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
        if (first == 0 || last < first || last > MAX_PORT) {
            throw instruction.error(
                    "has '" + ports + "', which is not a port", "use a number from 1 to 65535, such as 8080 or 53/udp");
        }
        String protocol = Objects.toString(range.group(3), "tcp").toLowerCase(Locale.ROOT);
        IntStream.rangeClosed(first, last)
                .forEach(port -> config.withObjectProperty("ExposedPorts").putObject(port + "/" + protocol));
    }

    private List<String> texts(String field) {
        return config.path(field).valueStream().map(JsonNode::asText).toList();
    }

    private void setTexts(String field, List<String> values) {
        values.forEach(config.putArray(field)::add);
    }
}
