// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

/** A new project runs on any runtime. With containerd 2, its root user is unprivileged. No node has gVisor. */
final class UserNamespaceJourney extends Journey {
    private static final String FEATURES = "{.items[*].status.runtimeHandlers[*].features.userNamespaces}";

    UserNamespaceJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        deployPage("web", "web", "--volume=data:/data:320Mi");
        assertThat(read("projects.statemesh.net/" + customer.name(), "{.spec.isolation}"))
                .isEqualTo("Auto");
        assertThat(read("nodes", "{.items[*].status.conditions[*].type}")).contains("FileSystemIdmap");
        verify();
        require("user-namespace", isSupported() ? "PodCompleted" : "without user namespaces");
        require("sandbox", "without gVisor");
        verify();
        owner().ok("apps", "delete", "web", "--volumes", "--yes");
    }

    @Override
    void verify() {
        assertThat(exec(owner(), "web", "echo x >/data/file && cat /proc/self/uid_map")
                        .succeeded()
                        .strip())
                .matches(isSupported() ? "0 +[1-9]\\d+ +65536" : "0 +0 +4294967295");
    }

    private void require(String isolation, String condition) {
        setup.admin().ok("projects", "create", customer.name(), "--isolation=" + isolation);
        owner().kubectl("create", "job", isolation, "--image=" + imageOf("web"), "--", "busybox", "true")
                .succeeded();
        eventually(() -> assertThat(owner().kubectl(
                                "get",
                                "pods",
                                "-l",
                                "job-name=" + isolation,
                                "-o",
                                "jsonpath={.items[*].status.conditions}")
                        .succeeded())
                .contains(condition));
        owner().kubectl("delete", "job", isolation).succeeded();
    }

    private boolean isSupported() {
        return read("nodes", FEATURES).contains("true");
    }

    private String read(String objects, String path) {
        return setup.admin()
                .kubectl("get", objects, "-o", "jsonpath=" + path)
                .succeeded()
                .strip();
    }
}
