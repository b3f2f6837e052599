// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.Set;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deploy.DeployOptions;
import net.statemesh.cli.deploy.DeployRequest;
import net.statemesh.cli.deploy.Deployer;
import net.statemesh.cli.output.OutputOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code apps install} creates an application from an existing image, and fails if a different one has the name. */
@Command(mixinStandardHelpOptions = true)
public final class Install implements Callable<Integer> {
    private final Session session;

    @ArgGroup
    private Deploy.Name given = new Deploy.Name();

    @Option(names = "--image", required = true, paramLabel = "REF", description = "Container image, from any registry.")
    private String image = "";

    @Option(names = "--tag", paramLabel = "TAG", description = "Image tag, if REF has none.")
    private @Nullable String tag;

    @Mixin
    private final DeployFlags flags = new DeployFlags();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public Install(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        String reference = tagged(image, tag);
        try (ApiClient api = session.api()) {
            DeployRequest request = DeployRequest.image(
                            name(),
                            reference,
                            flags.settings(api, project.name(session)).build())
                    .with(new DeployOptions(true, wait.wanted(), wait.timeout(), Set.of()));
            Deployer deployer = new BuildFlags().deployer(session, api, project.name(session), false);
            new DeployReport(session.console(), output.format(), false).print(deployer.deploy(request));
        }
        return 0;
    }

    /** Returns the given name, or else the image's name. */
    private String name() {
        String name = given.value();
        if (name != null) {
            return name;
        }
        String last = image.substring(image.lastIndexOf('/') + 1);
        int end = last.indexOf('@') >= 0 ? last.indexOf('@') : last.indexOf(':');
        return end < 0 ? last : last.substring(0, end);
    }

    static String tagged(String image, @Nullable String tag) {
        if (tag == null) {
            return image;
        }
        if (image.contains("@") || image.lastIndexOf(':') > image.lastIndexOf('/')) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "--tag is '" + tag + "', but --image '" + image + "' already has a tag or digest.",
                    "leave --tag out");
        }
        return image + ":" + tag;
    }
}
