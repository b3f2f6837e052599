// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;

/** Projects in two zones allow each other, and their applications then call each other by name. */
final class RegionsJourney extends Journey {
    private String here;
    private String there;
    private Customer remote;

    RegionsJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        here = setup.file("zone.json").path("name").asText();
        remote = new Customer(setup, customer.name(), setup.secondZone()).register();
        there = Shell.json(remote.admin().statemesh("status", "-o", "json").out())
                .path("zone")
                .asText();
        assertThat(customer.admin()
                        .statemesh("peers", "allow", "mistyped", "--relay=0")
                        .err())
                .contains("is not a peer");
        customer.admin().ok("peers", "allow", there, "--relay=10");
        remote.admin().ok("peers", "allow", here);
        deployPage("web", "from " + here);
        deployPage(remote.actor(), "web", "from " + there);

        owner().ok("peers", "allow", there + "/" + customer.name());
        eventually(() ->
                assertThat(owner().ok("peers", "list")).contains("it has not allowed " + here + "/" + customer.name()));
        assertThat(call(owner(), there, DENIAL_SECONDS).exitCode())
                .as("a call that only one project has allowed")
                .isNotZero();
        remote.actor().ok("peers", "allow", here + "/" + customer.name());
    }

    @Override
    void verify() {
        eventually(() ->
                assertThat(call(owner(), there, RESPONSE_SECONDS).succeeded()).isEqualTo("from " + there));
        eventually(() -> assertThat(call(remote.actor(), here, RESPONSE_SECONDS).succeeded())
                .isEqualTo("from " + here));
        eventually(() -> assertThat(remote.admin().ok("regions", "list")).containsPattern("local +live +2/2"));
    }

    private Shell.Result call(Actor actor, String zone, int seconds) {
        String url = "http://web.%s.svc.%s:8080".formatted(customer.name(), zone);
        return exec(actor, "web", "busybox timeout " + seconds + " wget -qO- " + url);
    }
}
