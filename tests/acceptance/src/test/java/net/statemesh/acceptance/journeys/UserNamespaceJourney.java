// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.statemesh.acceptance.Shell;

/** A new project runs on any runtime. With containerd 2, the root user of its builds and replicas is unprivileged. No node has gVisor. */
final class UserNamespaceJourney extends Journey {
    static final String UNPRIVILEGED_IDS = " *0 +[1-9]\\d+ +65536";

    private static final String FEATURES = "{.items[*].status.runtimeHandlers[*].features.userNamespaces}";
    private static final String DOCKERFILE = """
            FROM scratch
            COPY busybox /bin/
            RUN ["/bin/busybox", "sh", "-c", "busybox --install -s /bin && mkdir /www && cat /proc/self/uid_map >/www/ids && chown 7:8 /www/ids"]
            CMD ["/bin/sh", "-c", "trap exit TERM; httpd -f -p 8080 -h /www & wait"]
            """;
    private static final String WRITE_AND_LIST_OWNERS = """
            for folder in /data /shared; do
              echo x >$folder/own && cp -p /www/ids $folder/other && stat -c %u:%g $folder/other && stat -c %u $folder/own
            done
            """;

    UserNamespaceJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        new FilesJourney(customer).createFileSystem();
        Path source = write("web/Dockerfile", DOCKERFILE).getParent();
        owner().run("cp", "/bin/busybox", source.toString()).succeeded();
        owner().ok(
                        "deploy",
                        "web",
                        "--path=" + source,
                        "--builder=zone",
                        "--port=8080",
                        "--volume=data:/data:320Mi",
                        "--shared=media:/shared",
                        Shell.LONG_TIMEOUT);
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
        String mapping = isSupported() ? UNPRIVILEGED_IDS : " *0 +0 +4294967295";
        assertThat(exec(owner(), "web", "cat /www/ids /proc/self/uid_map")
                        .succeeded()
                        .lines())
                .as("the user IDs of the build and of the replica")
                .hasSize(2)
                .allMatch(line -> line.matches(mapping));
        assertThat(exec(owner(), "web", WRITE_AND_LIST_OWNERS).succeeded().lines())
                .containsExactly("7:8", "0", "7:8", "0");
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
