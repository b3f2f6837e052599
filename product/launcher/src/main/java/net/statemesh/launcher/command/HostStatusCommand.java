// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.launcher.control.CertificateRenewal;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlPlane;
import net.statemesh.launcher.folder.ZoneFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code statemesh host status}. */
@Command(
        description =
                "On a control machine, the command also checks readiness and certificates. It exits with code 2 if a service has a problem.",
        mixinStandardHelpOptions = true)
final class HostStatusCommand implements Callable<Integer> {
    private final Session session;

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Mixin
    private final OutputOption output = new OutputOption();

    /** @param problem empty for a healthy service */
    record Row(String name, boolean running, int restarts, String problem) {}

    /** @param certificatesExpireAt empty on a node */
    record Report(List<Row> services, String certificatesExpireAt) {}

    HostStatusCommand(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        Report report = report(HostCommands.select(session, command, List.of()));
        if (output.format().isDocument()) {
            session.console().result(Documents.render(output.format(), report));
        } else {
            Table table = new Table("SERVICE", "RESTARTS", "STATUS");
            report.services()
                    .forEach(row -> table.row(
                            row.name(),
                            Integer.toString(row.restarts()),
                            row.problem().isEmpty() ? "running" : row.problem()));
            table.lines(Integer.MAX_VALUE).forEach(session.console()::result);
            if (!report.certificatesExpireAt().isEmpty()) {
                session.console().result("\nThe certificates are valid until " + report.certificatesExpireAt() + ".");
            }
        }
        return report.services().stream().allMatch(row -> row.problem().isEmpty()) ? 0 : ErrorKind.PLATFORM.exitCode();
    }

    private Report report(List<Service> services) throws IOException {
        ControlPlane plane = ControlOptions.plane(session);
        ZoneFolder folder = new ZoneFolder(ControlMachine.FOLDER);
        Optional<ControlMachine> machine =
                ControlMachine.isIn(folder) ? Optional.of(ControlMachine.read(folder)) : Optional.empty();
        List<ControlComponent> components = machine.map(plane::components).orElse(List.of());
        List<Row> rows = new ArrayList<>();
        for (Service service : services) {
            ServiceState state = plane.services().state(service.name());
            String problem = !state.running()
                    ? "not running"
                    : components.stream()
                            .filter(component -> component.name().equals(service.name()))
                            .findFirst()
                            .flatMap(ControlComponent::missing)
                            .orElse("");
            rows.add(new Row(service.name(), state.running(), state.restarts(), problem));
        }
        return new Report(
                rows,
                machine.map(new CertificateRenewal(plane)::expiry)
                        .map(Instant::toString)
                        .orElse(""));
    }
}
