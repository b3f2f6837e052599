// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;

/** The owner gives a colleague a role and a CI system a token. Each gets exactly that, and a revoked token stays revoked. */
final class AccessJourney extends Journey {
    private static final int NOT_AUTHORISED = 4;

    private final Customer viewer;
    private String token;
    private String revokedToken;

    AccessJourney(Customer customer) {
        super(customer);
        viewer = customer.sibling("viewer");
    }

    @Override
    void perform() {
        viewer.register();
        deployPage("shop", "shop");
        assertThat(viewer.actor().kubectl("get", "pods", "-n", customer.name()).err())
                .contains("Forbidden");
        assertThat(viewer.actor()
                        .statemesh("deploy", "copy", "--image", imageOf("shop"))
                        .exitCode())
                .isNotZero();
        eventually(() -> assertThat(viewer.actor().kubectl("get", "events").succeeded())
                .containsAnyOf("has not shared its images", "belongs to another project"));

        owner().ok("members", "add", viewer.name());
        token = owner().ok("tokens", "create", "ci", "--app", "shop").strip();
        revokedToken = owner().ok("tokens", "create", "old", "--app", "shop").strip();
        owner().ok("tokens", "revoke", "old");

        withToken(token, "deploy", "shop", "--env=COMMIT=1").succeeded();
        assertThat(withToken(token, "deploy", "other", "--image", imageOf("shop"))
                        .exitCode())
                .isEqualTo(NOT_AUTHORISED);
    }

    @Override
    void verify() {
        Actor colleague = viewer.actor();
        eventually(() -> assertThat(colleague
                        .kubectl("get", "applications", "-n", customer.name())
                        .succeeded())
                .contains("shop"));
        assertThat(colleague.kubectl("get", "secrets", "-n", customer.name()).err())
                .contains("Forbidden");
        assertThat(colleague
                        .kubectl("delete", "application", "shop", "-n", customer.name())
                        .err())
                .contains("Forbidden");
        assertThat(withToken(token, "apps", "info", "shop").succeeded()).contains("shop");
        assertThat(withToken(revokedToken, "apps", "info", "shop").exitCode()).isEqualTo(NOT_AUTHORISED);
        eventually(() -> assertThat(owner().ok("audit"))
                .containsPattern(customer.name() + " +create +rolebindings statemesh-viewer-" + viewer.name()));
    }

    private Shell.Result withToken(String value, String... arguments) {
        return owner().shell().with("STATEMESH_TOKEN", value).run(words(List.of(owner().program()), arguments));
    }
}
