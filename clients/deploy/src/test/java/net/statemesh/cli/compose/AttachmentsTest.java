// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.route.RulesJson;
import net.statemesh.cli.application.Statuses;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class AttachmentsTest {
    private static final EnvVariable OLD = EnvVariable.of("OLD", "1");
    private static final EnvVariable DATABASE =
            new EnvVariable("DATABASE_URL", null, new EnvVariable.SecretKey("database.shop", "DATABASE_URL"));
    private static final Entrypoint WEB = Entrypoint.toPort(80);
    private static final Entrypoint GUARDED = WEB.withRules(RulesJson.read("{allowFrom: ['192.0.2.0/24']}"));
    private static final Entrypoint SSH = new Entrypoint(null, "/", null, 22, Entrypoint.Protocol.RAWTCP, null, null);

    @Test
    void onlyWhatTheFileDeclaredGoesWhenTheFileDropsIt() {
        EnvVariable added = EnvVariable.of("ADDED", "1");
        ObjectNode deployed = changed(deploy(spec(List.of(WEB), OLD), null), spec(List.of(GUARDED, SSH), OLD, added));

        assertThat(Statuses.spec(deploy(spec(List.of(WEB)), deployed))).isEqualTo(spec(List.of(GUARDED, SSH), added));
        assertThat(Statuses.spec(deploy(spec(List.of()), deployed))).isEqualTo(spec(List.of(SSH), added));
    }

    @Test
    void theFileWinsExceptOverADatabase() {
        ApplicationSpec file = spec(List.of(), OLD, EnvVariable.of("DATABASE_URL", "sqlite:shop"));
        ObjectNode deployed = changed(deploy(file, null), spec(List.of(), EnvVariable.of("OLD", "2"), DATABASE));

        assertThat(Statuses.spec(deploy(file, deployed))).isEqualTo(spec(List.of(), OLD, DATABASE));
    }

    @Test
    void whatARollbackBroughtBackIsStillTheFiles() {
        ApplicationSpec first = spec(List.of(WEB), OLD);
        ApplicationSpec second = spec(List.of());
        ObjectNode rolledBack = changed(deploy(second, deploy(first, null)), first);

        assertThat(Statuses.spec(deploy(second, rolledBack))).isEqualTo(second);
    }

    @Test
    void aServiceWithoutTheAnnotationKeepsWhatNoFileCanDeclare() {
        ObjectNode deployed = changed(Json.object(), spec(List.of(WEB, SSH), OLD, DATABASE));

        assertThat(Statuses.spec(deploy(spec(List.of()), deployed))).isEqualTo(spec(List.of(SSH), DATABASE));
    }

    private static ObjectNode deploy(ApplicationSpec file, JsonNode deployed) {
        return Attachments.of(changed(Json.object(), file), Optional.ofNullable(deployed))
                .application();
    }

    private static ObjectNode changed(ObjectNode application, ApplicationSpec spec) {
        return application.deepCopy().set("spec", Statuses.tree(spec));
    }

    private static ApplicationSpec spec(List<Entrypoint> entrypoints, EnvVariable... variables) {
        return ApplicationSpec.of(ContainerSpec.of("web", "web:1")
                        .withEnv(List.of(variables))
                        .withPorts(entrypoints.stream()
                                .map(each -> PortSpec.tcp(each.port()))
                                .toList()))
                .entrypoints(entrypoints)
                .build();
    }
}
