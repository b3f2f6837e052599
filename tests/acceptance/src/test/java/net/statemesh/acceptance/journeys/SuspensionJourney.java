// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Shell;

/** The administrator suspends and resumes a project, revokes its owner, and deletes it. */
final class SuspensionJourney extends Journey {
    private final Actor admin = customer.admin();
    private final String project = customer.name();
    private String url = "";

    SuspensionJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        url = deployPage("site", "offer", "--volume=data:/data:320Mi");
        exec(owner(), "site", "echo kept >/data/note; busybox sync /data/note").succeeded();
        leaveTerminatingPod();

        admin.ok("projects", "suspend", project, "--reason=Phishing", Shell.LONG_TIMEOUT);

        assertThat(runningPods()).isBlank();
        eventually(() -> assertThat(owner().curl(url, "--fail").exitCode()).isNotZero());
        assertThat(owner().statemesh("projects", "list").all()).contains("Suspended", "Phishing");
        assertThat(owner().statemesh("projects", "resume", project).exitCode()).isNotZero();

        admin.ok("projects", "resume", project);
        verify();
        removeCustomer();
    }

    @Override
    void verify() {
        awaitPage(url, "offer");
        assertThat(exec(owner(), "site", "cat /data/note").succeeded()).contains("kept");
    }

    /** The kubelet would wait a day for this pod. */
    private void leaveTerminatingPod() {
        String script = "trap 'echo ignored' TERM; echo started; while :; do busybox sleep 1; done";
        owner().kubectl("create", "job", "stubborn", "--image=" + imageOf("site"), "--", "busybox", "sh", "-c", script)
                .succeeded();
        awaitLog("started");
        owner().kubectl("delete", "pods", "-l", "job-name=stubborn", "--grace-period=86400", "--wait=false")
                .succeeded();
        awaitLog("ignored");
    }

    private void awaitLog(String line) {
        eventually(() -> assertThat(
                        owner().kubectl("logs", "-l", "job-name=stubborn").all().lines())
                .contains(line));
    }

    private String runningPods() {
        return owner().kubectl("get", "pods", "--field-selector=status.phase=Running", "-o", "name")
                .succeeded();
    }

    private void removeCustomer() {
        owner().ok("tokens", "create", "ci", "--app=site");
        // The deletion would otherwise wait for the Job's grace period.
        admin.ok("projects", "suspend", project, "--reason=Closed", Shell.LONG_TIMEOUT);
        owner().ok("apps", "delete", "site", "--volumes", "--yes");
        eventually(() -> owner().ok("volumes", "delete", "site-data", "--purge", "--yes"));

        assertThat(admin.statemesh("users", "revoke", project).all()).contains("deploy token ci");

        admin.ok("projects", "delete", project, "--yes", Shell.LONG_TIMEOUT);
        assertThat(admin.statemesh("projects", "create", project, "--owner=eve").all())
                .contains("SM-PROJECT-005");
    }
}
