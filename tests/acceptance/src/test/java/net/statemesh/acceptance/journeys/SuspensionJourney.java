// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.BucketClient;
import net.statemesh.acceptance.Shell;

/** The administrator suspends and resumes a project, revokes its owner, and deletes it. */
final class SuspensionJourney extends Journey {
    private static final Duration PROMISE = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Actor admin = customer.admin();
    private final String project = customer.name();
    private String url = "";
    private String object = "";

    SuspensionJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        url = deployPage("site", "offer", "--volume=data:/data:320Mi");
        exec(owner(), "site", "echo kept >/data/note; busybox sync /data/note").succeeded();
        publishObject();
        leaveTerminatingPod();

        suspendWithinThePromise();

        admin.ok("projects", "suspend", project, "--reason=Phishing", Shell.LONG_TIMEOUT);

        assertThat(runningPods()).isBlank();

        assertThat(owner().statemesh("projects", "list").all()).contains("Suspended", "Phishing");
        assertThat(owner().statemesh("projects", "resume", project).exitCode()).isNotZero();

        admin.ok("projects", "resume", project);
        verify();
        removeCustomer();
    }

    @Override
    void verify() {
        awaitPage(url, "offer");
        awaitPage(object, "flyer");
        assertThat(exec(owner(), "site", "cat /data/note").succeeded()).contains("kept");
    }

    private void publishObject() {
        owner().ok("buckets", "create", "flyers", Shell.LONG_TIMEOUT);
        BucketClient client = BucketClient.of(owner(), project, "flyers", "default");
        client.aws("s3", "cp", write("flyer", "flyer").toString(), "s3://flyers/flyer")
                .succeeded();
        object = client.aws("s3", "presign", "s3://flyers/flyer").succeeded().strip();
        verify();
    }

    /** The host's process table shows what still runs, whatever the nodes report. */
    private void suspendWithinThePromise() {
        String pods = owner().kubectl("get", "pods", "-o", "jsonpath={.items[*].metadata.uid}")
                .succeeded()
                .strip()
                .replace(' ', '|');
        String[] listProcesses = {"-c", "grep -lsE \"$0\" /proc/[0-9]*/cgroup", pods};
        assertThat(admin.run("sh", listProcesses).out()).isNotBlank();

        Instant start = Instant.now();
        admin.kubectl("patch", "project", project, "--type=merge", "-p", "spec: {suspension: {reason: Spam}}")
                .succeeded();
        eventually(
                POLL_INTERVAL,
                () -> assertThat(List.of(url, object))
                        .noneMatch(each -> owner().curl(each, "--fail").exitCode() == 0));
        eventually(
                POLL_INTERVAL,
                () -> assertThat(admin.run("sh", listProcesses).out()).isBlank());
        Duration taken = Duration.between(start, Instant.now());
        System.out.println("The suspension took " + taken.toMillis() + " ms.");
        assertThat(taken).isLessThanOrEqualTo(PROMISE);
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
        owner().ok("buckets", "delete", "flyers", "--force", "--yes");
        // The deletion would otherwise wait for the Job's grace period.
        admin.ok("projects", "suspend", project, "--reason=Closed", Shell.LONG_TIMEOUT);
        owner().ok("apps", "delete", "site", "--volumes", "--yes");
        eventually(() -> owner().ok("volumes", "delete", "site-data", "--purge", "--yes"));

        assertThat(admin.statemesh("users", "revoke", project).all()).contains("deploy token ci");

        admin.kubectl("delete", "project", project).succeeded();
        assertThat(admin.statemesh("projects", "create", project, "--owner=eve").all())
                .contains("SM-PROJECT-005");
    }
}
