// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;

/** A server on loopback that stands where a pod would, with its Node, Pod and Service in the API. */
final class FakePod implements AutoCloseable {

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** @param certifiedName in its certificate; empty for plain HTTP */
    FakePod(TestZone zone, String address, String certifiedName, HttpHandler handler) throws IOException {
        InetSocketAddress at = new InetSocketAddress(address, 0);
        if (certifiedName.isEmpty()) {
            server = HttpServer.create(at, 0);
        } else {
            zone.issue(
                    certifiedName,
                    new Subject("pod"),
                    Usage.SERVER,
                    new AlternativeNames(List.of(certifiedName), List.of(at.getAddress())));
            HttpsServer secure = HttpsServer.create(at, 0);
            secure.setHttpsConfigurator(new HttpsConfigurator(zone.tls(certifiedName)));
            server = secure;
        }
        server.setExecutor(threads);
        server.createContext("/", handler);
        server.start();
    }

    int port() {
        return server.getAddress().getPort();
    }

    /** A pod of this name, behind port 443 of a Service of the same. */
    void join(TestZone zone, String namespace, String name) {
        ready(zone, namespace, name, server.getAddress().getHostString(), port());
    }

    static void ready(TestZone zone, String namespace, String name, String address, int port) {
        String in = "/api/v1/namespaces/" + namespace;
        zone.create("/api/v1/nodes", "{'metadata':{'name':'n1'},'spec':{'podCIDR':'127.0.1.0/24'}}");
        zone.create(
                in + "/pods",
                "{'metadata':{'name':'%s','labels':{'app':'%1$s'}},'spec':{'nodeName':'n1','containers':[{'name':'c','image':'x','ports':[{'name':'web','containerPort':%d}]}]}}"
                        .formatted(name, port));
        zone.merge(
                in + "/pods/" + name + "/status",
                "{'status':{'phase':'Running','podIP':'" + address
                        + "','conditions':[{'type':'Ready','status':'True'}]}}");
        zone.create(
                in + "/services",
                "{'metadata':{'name':'%s'},'spec':{'selector':{'app':'%1$s'},'ports':[{'name':'main','port':443,'targetPort':'web'}]}}"
                        .formatted(name));
        await().until(() -> zone.get(in + "/endpoints/" + name)
                .at("/subsets/0/addresses/0/ip")
                .equals(address));
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
