// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.directory.ZoneView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code regions info}. */
@Command(mixinStandardHelpOptions = true)
final class RegionInfo implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "REGION", description = "Name of the region.")
    private String region = "";

    @Mixin
    private final RegistryOption chain = new RegistryOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    RegionInfo(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<ZoneView> zones = ZoneListing.survey(chain.read(session).requireRegion(region));
        ZoneListing.ZONES.print(zones, output.format(), session.console(), "Region " + region + " has no zones.");
        ZoneListing.warn(session.console(), zones);
        return 0;
    }
}
