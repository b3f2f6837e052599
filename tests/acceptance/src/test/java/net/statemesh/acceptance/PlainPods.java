// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a pod of a chart finds on the own engine, in a real container. Only the administrator may create namespaces and pods. */
abstract class PlainPods extends ZoneSubject<Zone> {
    private static final String NAMESPACE = "plain-pods";

    /** The server waits for a handshake and ends the connection when the client does. */
    private static final String CONNECT = "busybox nc -w 10 kubernetes.default.svc 443 < /dev/null";

    PlainPods(Zone zone) {
        super(zone);
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        Path manifest = Files.writeString(folder.resolve("pod.yaml"), """
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec: {type: NodePort, selector: {app: web}, ports: [{name: http, port: 80, targetPort: 8080}]}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: web, labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 1
                  securityContext: {runAsUser: 1001, fsGroup: 2002}
                  volumes: [{name: pages, emptyDir: {}}]
                  containers:
                  - name: web
                    image: %s
                    command: [sh, -c, 'echo served > /pages/word; exec busybox httpd -f -p 8080 -h /pages']
                    env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
                    volumeMounts: [{name: pages, mountPath: /pages, subPathExpr: $(POD)}, {name: pages, mountPath: /all}]
                """.formatted(image()));
        kubectl("create", "namespace", NAMESPACE);
        zone.shareImagesWith(NAMESPACE);
        kubectl("apply", "-f", manifest.toString());
        await().until(() ->
                !kubectl("get", "endpoints", "-o", "jsonpath={..addresses}").isBlank());
    }

    @AfterAll
    void remove() {
        kubectl("delete", "namespace", NAMESPACE);
    }

    @Test
    void podHasATokenAndReachesTheApiWhichAReplicaDoesNot() {
        assertThat(inPod("cat /var/run/secrets/kubernetes.io/serviceaccount/token"))
                .startsWith("eyJ");
        assertThat(inPod("echo $KUBERNETES_SERVICE_PORT $WEB_SERVICE_PORT_HTTP; " + CONNECT))
                .startsWith("443 80");

        String replica = Replicas.names(zone, Zone.EXAMPLE).iterator().next();
        Shell.Result tried = zone.kubectl("exec", replica, "--", "sh", "-c", "env; " + CONNECT);
        assertThat(tried.out()).contains("PATH=").doesNotContain("KUBERNETES");
        assertThat(tried.err()).contains("timed out");
    }

    @Test
    void proxyAndNodePortLeadToThePod() {
        String address =
                kubectl("get", "nodes", "-o", "jsonpath={.items[0].status.addresses[?(@.type=='InternalIP')].address}");
        String port = kubectl("get", "service", "web", "-o", "jsonpath={.spec.ports[0].nodePort}");

        await().untilAsserted(() -> assertThat(zone.curl("http://" + address + ":" + port + "/word", "-f")
                        .succeeded())
                .contains("served"));
        assertThat(kubectl("get", "--raw", "/api/v1/namespaces/" + NAMESPACE + "/services/web:http/proxy/word"))
                .contains("served");
        assertThat(inPod("busybox wget -qO- http://" + address + ":" + port + "/word"))
                .contains("served");
        assertThat(inPod("stat -c %g /all/web/word")).contains("2002");
    }

    private String inPod(String script) {
        return kubectl("exec", "web", "--", "sh", "-c", script);
    }

    private String kubectl(String... arguments) {
        return zone.admin()
                .kubectl(Stream.concat(Stream.of("-n", NAMESPACE), Stream.of(arguments))
                        .toArray(String[]::new))
                .succeeded();
    }
}
