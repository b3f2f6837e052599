// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Json;

/**
 * A zone's rules in nftables, where somebody wrote chains by hand (/etc/nftables.conf). A packet must pass every chain of its hook, so each
 * gets a rule. Chains of iptables and firewalld are theirs.
 */
final class NftablesRules {
    private static final Set<String> FAMILIES = Set.of("ip", "inet");
    private static final Set<String> CHAINS_OF_IPTABLES = Set.of("INPUT", "FORWARD");
    private static final String TABLE_OF_FIREWALLD = "firewalld";
    private static final Pattern HANDLE = Pattern.compile(".*# handle (\\d+)");

    private NftablesRules() {}

    static void add(int octet) {
        remove(octet);
        for (JsonNode chain : chains()) {
            rules(octet, chain.path("hook").asText()).forEach(rule -> nft("insert", "rule", place(chain), rule));
        }
    }

    static void addForApi(int octet, int port) {
        String match = "iifname " + NetworkPlan.bridgeOf(octet) + " ip saddr " + NetworkPlan.zoneOf(octet);
        String accept = "tcp dport " + port + " accept " + comment(octet);
        for (JsonNode chain : chains()) {
            String listed = nft("-a", "-nn", "list", "chain", place(chain)).output();
            if (chain.path("hook").asText().equals("input")
                    && !handles(listed, octet).isEmpty()
                    && !listed.contains(accept)) {
                nft("insert", "rule", place(chain), match + " " + accept);
            }
        }
    }

    static void remove(int octet) {
        for (JsonNode chain : chains()) {
            for (String handle :
                    handles(nft("-a", "list", "chain", place(chain)).output(), octet)) {
                nft("delete", "rule", place(chain), "handle " + handle);
            }
        }
    }

    private static List<JsonNode> chains() {
        Command.Result listed = nft("-j", "list", "chains");
        return listed.succeeded() ? chains(listed.output()) : List.of();
    }

    /** Chains that decide on packets to this machine, or through it. */
    static List<JsonNode> chains(String listed) {
        List<JsonNode> chains = new ArrayList<>();
        try {
            for (JsonNode entry : Json.standard().readTree(listed).path("nftables")) {
                JsonNode chain = entry.path("chain");
                String hook = chain.path("hook").asText();
                if (FAMILIES.contains(chain.path("family").asText())
                        && chain.path("type").asText().equals("filter")
                        && (hook.equals("input") || hook.equals("forward"))
                        && !CHAINS_OF_IPTABLES.contains(chain.path("name").asText())
                        && !chain.path("table").asText().equals(TABLE_OF_FIREWALLD)) {
                    chains.add(chain);
                }
            }
        } catch (JsonProcessingException e) {
            return List.of();
        }
        return Collections.unmodifiableList(chains);
    }

    /** Numbers of the zone's rules in a chain as `nft -a` lists it. */
    static List<String> handles(String listed, int octet) {
        return listed.lines()
                .filter(line -> line.contains(comment(octet)))
                .map(HANDLE::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .toList();
    }

    /** What is forwarded goes between nodes, or to the Internet and back. */
    private static List<String> rules(int octet, String hook) {
        String bridge = NetworkPlan.bridgeOf(octet);
        List<String> matches = hook.equals("input")
                ? List.of(
                        "iifname " + bridge + " ip saddr " + NetworkPlan.underlayOf(octet),
                        "iifname " + bridge + " ct status dnat")
                : List.of("iifname " + bridge, "oifname " + bridge + " ct state established,related");
        return matches.stream()
                .map(match -> match + " accept " + comment(octet))
                .toList();
    }

    private static String comment(int octet) {
        return "comment \"statemesh " + NetworkPlan.bridgeOf(octet) + "\"";
    }

    private static String place(JsonNode chain) {
        return String.join(
                " ",
                chain.path("family").asText(),
                chain.path("table").asText(),
                chain.path("name").asText());
    }

    private static Command.Result nft(String... words) {
        return Command.attempt(Stream.concat(Stream.of("nft"), Stream.of(words)).toList());
    }
}
