// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.cli.billing.NodeWorkloads;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.output.Table;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.program.DiskLimit;
import net.statemesh.machine.Json;
import net.statemesh.node.host.MonthlyTraffic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code statemesh node workloads}. */
@Command(
        description =
                "The amounts are estimates at this node's current prices, without volumes and traffic. 'node earnings' shows what was credited.",
        mixinStandardHelpOptions = true)
final class NodeWorkloadsCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Mixin
    private final OutputOption output = new OutputOption();

    NodeWorkloadsCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        String node = NodeAlertsCommands.enrollment(session, command).grant().name();
        NodeWorkloads work;
        try (ApiClient api =
                new ApiClient(Kubeconfig.read(NodePaths.MACHINE.node().kubeconfig()))) {
            work = NodeWorkloads.read(api, node);
        }
        Optional<DiskLimit.Usage> disk = DiskLimit.usage(NodePaths.MACHINE);
        Optional<MonthlyTraffic> traffic = MonthlyTraffic.read(NodePaths.MACHINE.network());
        if (output.format().isDocument()) {
            ObjectNode document = Json.tree(work);
            disk.ifPresent(usage -> document.set("disk", Json.tree(usage)));
            traffic.ifPresent(used -> document.putObject("traffic")
                    .put("month", String.valueOf(used.month()))
                    .put("bytes", used.bytes()));
            session.console().result(Documents.render(output.format(), document));
            return 0;
        }
        print(work);
        Facts facts = new Facts(session.console());
        facts.say("Earnings", "about " + Amounts.format(work.hourlyMicros()) + " per hour");
        disk.ifPresent(usage -> facts.say(
                "Disk",
                Sizes.binary(usage.totalBytes()) + " of " + Sizes.binary(usage.limitBytes()) + ", with "
                        + Sizes.binary(usage.volumeBytes()) + " in volumes"));
        traffic.ifPresent(used -> facts.say("Traffic", Sizes.binary(used.bytes()) + " in " + used.month()));
        return 0;
    }

    private void print(NodeWorkloads work) {
        if (work.pods().isEmpty()) {
            session.console().result("No pods run on " + work.node() + ".");
            return;
        }
        Table table = new Table("PROJECT", "POD", "STATUS", "CPU", "MEMORY", "PER HOUR", "IMAGES");
        work.pods()
                .forEach(pod -> table.row(
                        pod.project(),
                        pod.name(),
                        pod.phase(),
                        pod.cpuMillis() + "m",
                        pod.memoryMib() + "Mi",
                        Amounts.format(pod.hourlyMicros()),
                        String.join(",", pod.images())));
        table.lines(Integer.MAX_VALUE).forEach(session.console()::result);
    }
}
