// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.Json;
import net.statemesh.machine.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * The JSON configuration of the Tower Service.
 *
 * @param folder holds its keys and proofs
 * @param rpc URLs of chain nodes; the next is used when one fails or stalls
 * @param node the machine's name in the zone
 * @param statusListen {@code address:port} of {@code /readyz} and {@code /metrics}; null disables them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TowerConfig(
        Path folder,
        List<String> rpc,
        String zone,
        String node,
        @Nullable String statusListen) {
    private static final Pattern URL = Pattern.compile("https?://[^\\s/]+(/\\S*)?");

    public TowerConfig {
        check("folder", folder, path -> !path.toString().isEmpty(), "a path");
        check(
                "rpc",
                rpc,
                urls -> !urls.isEmpty() && urls.stream().map(String::valueOf).allMatch(URL.asMatchPredicate()),
                "a list of URLs, for example [\"http://127.0.0.1:8545\"]");
        check("zone", zone, DnsNames::isLabel, "a name of a-z, 0-9 and -");
        check("node", node, DnsNames::isName, "a name of a-z, 0-9, - and dots");
        if (statusListen != null) {
            check(
                    "statusListen",
                    statusListen,
                    text -> ListenAddress.parse(text).isPresent(),
                    "address:port, for example 127.0.0.1:9650");
        }
        rpc = List.copyOf(rpc);
    }

    public static TowerConfig read(Path file) {
        try {
            TowerConfig config = Json.configuration()
                    .reader(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                    .readValue(Files.readAllBytes(file), TowerConfig.class);
            check("the content of '" + file + "'", config, _ -> true, "a JSON object");
            return config;
        } catch (JacksonException e) {
            throw e.getCause() instanceof StateMeshException wrong
                    ? wrong
                    : wrong("'" + file + "': " + e.getOriginalMessage());
        } catch (IOException e) {
            throw wrong("'" + file + "': " + e);
        }
    }

    public String toJson() {
        return Json.configuration().valueToTree(this).toPrettyString();
    }

    private static <T> void check(String field, @Nullable T value, Predicate<T> isGood, String accepted) {
        if (value == null || !isGood.test(value)) {
            throw wrong(field + " is " + (value == null ? "missing" : "'" + value + "'") + "; it must be " + accepted);
        }
    }

    private static StateMeshException wrong(String sentence) {
        return new StateMeshException(
                TowerErrors.BAD_CONFIG,
                "The configuration of the Tower Service is invalid: " + sentence,
                List.of(),
                List.of("correct it: docs/chain/towers.md lists all fields"));
    }
}
