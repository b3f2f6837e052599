// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.route.AddressRange;
import net.statemesh.cli.Session;
import net.statemesh.datapath.kernel.Shield;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.network.OuterInterface;
import net.statemesh.launcher.program.MachineShield;
import net.statemesh.launcher.program.ShieldPorts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code statemesh node shield}. */
@Command(
        description =
                "Attaches an XDP filter that drops floods to the router's ports and absorbs SYN floods. Control and edge machines have it by default, and store these settings. On other machines, it lasts until the next reboot.",
        mixinStandardHelpOptions = true)
public final class NodeShieldCommand implements Callable<Integer> {
    private static final int MAX_PORT = 65_535;
    private static final int MAX_PACKETS_PER_SECOND = 100_000_000;
    private static final Pattern PORTS = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");

    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "INTERFACE", description = "External network interface, such as eth0.")
    private String name = "";

    @Option(
            names = "--ports",
            split = ",",
            paramLabel = "PORT",
            description =
                    "TCP and UDP ports or FIRST-LAST ranges to protect (default: the router's ports on a control or edge machine, otherwise 53,80,443). Other ports are not filtered.")
    private List<String> ports = List.of();

    @Option(
            names = "--block",
            split = ",",
            paramLabel = "RANGE",
            description = "Addresses or CIDR ranges to block on these ports.")
    private List<String> blocked = List.of();

    @Option(
            names = "--packets-per-second",
            paramLabel = "N",
            description = "Packet rate limit for each IPv4 address or IPv6 /64 (default: no limit).")
    private int packetsPerSecond;

    @Option(names = "--counts", description = "Print the packet counters and change nothing.")
    private boolean counts;

    @Option(names = "--off", description = "Remove the filter.")
    private boolean off;

    public NodeShieldCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        MachineShield.Choice choice = choice();
        OuterInterface outer = new OuterInterface(name);
        RootOnly.require(session, command, "only root can load and inspect eBPF programs.");
        Optional<MachineShield> service = MachineShield.installed();
        if (counts) {
            session.console()
                    .result(outer.counts().map(NodeShieldCommand::table).orElse(name + " has no shield"));
        } else if (off) {
            if (service.isPresent()) {
                service.get().choose(name, MachineShield.Choice.OFF);
            }
            session.console()
                    .done(
                            outer.lower()
                                    ? "the shield of " + name + " is removed"
                                    : "unchanged: " + name + " has no shield");
        } else if (service.isPresent()) {
            choice.ports()
                    .forEach(port -> require(
                            !ShieldPorts.isReserved(port),
                            "--ports",
                            "'" + port + "'",
                            "a port that SSH, the mesh and the control plane do not use"));
            service.get().choose(name, choice);
            report(service.get().routerPorts());
        } else {
            outer.raise(choice.settings(Set.of(53, 80, 443)));
            report("53,80,443");
        }
        return 0;
    }

    private void report(String defaultPorts) {
        session.console()
                .done("shielded  " + name + ", ports " + (ports.isEmpty() ? defaultPorts : String.join(",", ports))
                        + (blocked.isEmpty() ? "" : ", blocking " + String.join(",", blocked))
                        + (packetsPerSecond == 0
                                ? ""
                                : ", at most " + packetsPerSecond + " packets per second from each client"));
    }

    private static String table(Map<Shield.Outcome, Long> counts) {
        return counts.entrySet().stream()
                .map(each -> String.format(
                        Locale.ROOT,
                        "%-10s %d",
                        each.getKey().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                        each.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private MachineShield.Choice choice() {
        int options = command.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> !option.inherited())
                .distinct()
                .toList()
                .size();
        require(
                (!off && !counts) || options == 1,
                off ? "--off" : "--counts",
                "combined with other options",
                "this option alone");
        Set<Integer> guarded = new TreeSet<>();
        ports.forEach(text -> portsOf(text).forEach(guarded::add));
        require(
                guarded.size() <= Shield.MAX_PORTS,
                "--ports",
                guarded.size() + " ports",
                Shield.MAX_PORTS + " at most");
        require(
                blocked.size() <= Shield.MAX_BLOCKED,
                "--block",
                blocked.size() + " ranges",
                Shield.MAX_BLOCKED + " at most");
        blocked.forEach(text -> require(
                AddressRange.parse(text).isPresent(),
                "--block",
                "'" + text + "'",
                "an address, or a range such as 192.0.2.0/24 or 2001:db8::/32"));
        require(
                packetsPerSecond >= 0 && packetsPerSecond <= MAX_PACKETS_PER_SECOND,
                "--packets-per-second",
                Integer.toString(packetsPerSecond),
                "1 to " + MAX_PACKETS_PER_SECOND + ", or 0 for no limit");
        return new MachineShield.Choice(true, List.copyOf(guarded), blocked, packetsPerSecond);
    }

    private static IntStream portsOf(String text) {
        Matcher range = PORTS.matcher(text);
        int first = range.matches() ? Integer.parseInt(range.group(1)) : 0;
        int last = first == 0 || range.group(2) == null ? first : Integer.parseInt(range.group(2));
        require(
                first > 0 && first <= last && last <= MAX_PORT,
                "--ports",
                "'" + text + "'",
                "a port from 1 to " + MAX_PORT + ", or FIRST-LAST");
        return IntStream.rangeClosed(first, last);
    }

    private static void require(boolean holds, String option, String found, String accepted) {
        if (!holds) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    option + " is " + found + "; the accepted value is " + accepted + ".",
                    "statemesh node shield --help");
        }
    }
}
