// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.tls.RouterAuthority;
import net.statemesh.machine.Json;
import net.statemesh.machine.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * The router's configuration. Its JSON form uses the component names.
 *
 * @param kubeconfig credentials for the API server; defaults to the pod's service account
 * @param httpsListen {@code address:port}, for example {@code 127.0.0.1:8443} or {@code [::]:8443}; the ports of
 *     RawTCP and UDP entrypoints open on the same addresses
 * @param httpListen addresses for plain HTTP that is redirected to HTTPS
 * @param plainListen addresses for plain HTTP that is served, behind a TLS-terminating proxy on a trusted network
 * @param adminListen the address for health and metrics; must be loopback if {@code kubeconfig} is set; defaults to
 *     {@code 127.0.0.1:0}
 * @param publicCaCertificate the CA that signs the certificates served to clients
 * @param publicCaKey null on an edge machine, whose certificates a control machine signs
 * @param stateDirectory stores routes and certificates across restarts
 * @param accessLog a file, {@code -} for standard output, or null for none
 * @param loops event loops; 0 means one per CPU, at most {@value #MAX_DEFAULT_LOOPS}
 * @param http3Listen UDP addresses for HTTP/3; the zone's HTTPS port is advertised to clients
 * @param dnsListen addresses for the zone's DNS, over UDP and TCP
 * @param console the console's address; null routes to its pods
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record RouterConfig(
        @Nullable Path kubeconfig,
        List<String> httpsListen,
        List<String> httpListen,
        List<String> plainListen,
        @Nullable String adminListen,
        Path publicCaCertificate,
        @Nullable Path publicCaKey,
        Path stateDirectory,
        @Nullable Path accessLog,
        int loops,
        Limits limits,
        List<String> http3Listen,
        List<String> dnsListen,
        @Nullable Endpoint console) {
    static final int MAX_DEFAULT_LOOPS = 4;

    public RouterConfig {
        publicCaCertificate = required("publicCaCertificate", publicCaCertificate);

        stateDirectory = required("stateDirectory", stateDirectory);
        httpsListen = httpsListen == null ? List.of() : List.copyOf(httpsListen);
        httpListen = httpListen == null ? List.of() : List.copyOf(httpListen);
        plainListen = plainListen == null ? List.of() : List.copyOf(plainListen);
        dnsListen = dnsListen == null ? List.of() : List.copyOf(dnsListen);
        http3Listen = http3Listen == null ? List.of() : List.copyOf(http3Listen);
        http3Listen.forEach(RouterConfig::address);
        dnsListen.forEach(RouterConfig::address);
        limits = limits == null ? Limits.DEFAULTS : limits;
        if (httpsListen.isEmpty()) {
            throw wrong(
                    "httpsListen is empty; the accepted value is a list of address:port, for example 127.0.0.1:8443");
        }
        if (loops < 0) {
            throw wrong("loops is %d; the accepted value is a positive number, or 0 for the default".formatted(loops));
        }
        httpsListen.forEach(RouterConfig::address);
        httpListen.forEach(RouterConfig::address);
        plainListen.forEach(RouterConfig::address);
        if (adminListen != null
                && kubeconfig != null
                && !address(adminListen).getAddress().isLoopbackAddress()) {
            throw wrong("adminListen is '%s'; the accepted value is a loopback address such as 127.0.0.1:0"
                    .formatted(adminListen));
        }
    }

    public RouterConfig(
            @Nullable Path kubeconfig,
            List<String> httpsListen,
            List<String> httpListen,
            List<String> plainListen,
            @Nullable String adminListen,
            Path publicCaCertificate,
            Path publicCaKey,
            Path stateDirectory,
            @Nullable Path accessLog,
            int loops,
            Limits limits,
            List<String> http3Listen,
            List<String> dnsListen) {
        this(
                kubeconfig,
                httpsListen,
                httpListen,
                plainListen,
                adminListen,
                publicCaCertificate,
                publicCaKey,
                stateDirectory,
                accessLog,
                loops,
                limits,
                http3Listen,
                dnsListen,
                null);
    }

    public RouterConfig(
            @Nullable Path kubeconfig,
            List<String> httpsListen,
            List<String> httpListen,
            List<String> plainListen,
            @Nullable String adminListen,
            Path publicCaCertificate,
            Path publicCaKey,
            Path stateDirectory,
            @Nullable Path accessLog,
            int loops,
            Limits limits) {
        this(
                kubeconfig,
                httpsListen,
                httpListen,
                plainListen,
                adminListen,
                publicCaCertificate,
                publicCaKey,
                stateDirectory,
                accessLog,
                loops,
                limits,
                List.of(),
                List.of());
    }

    /** Reads a file. An invalid one fails with {@code SM-INGRESS-001}. */
    public static RouterConfig read(Path file) {
        try {
            return Json.configuration().readValue(file.toFile(), RouterConfig.class);
        } catch (JsonMappingException e) {
            if (e.getCause() instanceof StateMeshException wrong) {
                throw wrong;
            }
            throw unreadable(file, e.getOriginalMessage(), e);
        } catch (JacksonException e) {
            throw unreadable(file, e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw unreadable(file, e.toString(), e);
        }
    }

    public String toJson() {
        return Json.indented(Json.configuration(), this);
    }

    RouterAuthority localAuthority(RouterEnvironment environment) {
        return new RouterAuthority.Local(CertificateAuthority.load(
                publicCaCertificate, required("publicCaKey", publicCaKey), environment.clock(), environment.random()));
    }

    int loopCount() {
        return loops > 0 ? loops : Math.min(Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_LOOPS);
    }

    private static Path required(String field, @Nullable Path value) {
        if (value == null) {
            throw wrong(field + " is missing; the accepted value is a path");
        }
        return value;
    }

    static InetSocketAddress address(String text) {
        return ListenAddress.parseLiteral(text)
                .orElseThrow(() -> wrong(
                        "'%s' is not a listen address; use a literal address and a port, for example 0.0.0.0:8443 or [::]:8443"
                                .formatted(text)));
    }

    private static StateMeshException wrong(String sentence) {
        return new StateMeshException(
                IngressErrors.BAD_CONFIG, sentence, List.of(), List.of("correct the router's configuration"));
    }

    private static StateMeshException unreadable(Path file, String evidence, Exception cause) {
        return new StateMeshException(
                IngressErrors.BAD_CONFIG,
                file + " is not a valid router configuration",
                List.of(evidence),
                List.of("correct the file"),
                cause);
    }
}
