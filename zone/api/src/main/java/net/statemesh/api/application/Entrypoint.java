// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;
import net.statemesh.api.route.RoutePath;
import net.statemesh.api.route.RouteRules;
import org.jspecify.annotations.Nullable;

/**
 * A route from the router to a port of the application. {@code EntrypointValidation} checks the constraints below.
 *
 * @param host a name below the zone that no other project holds; defaults to the generated host
 * @param port a port that a container declares
 * @param protocol null means HTTP; {@link #speaks} applies this default
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Entrypoint(
        @Size(min = 1, max = 253)
        @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$")
        @JsonPropertyDescription("Host name within the zone's domain (default: the generated host).")
        @Nullable
        String host,

        @Size(min = 1, max = 1024) @Pattern("^/") @Default("/")
        String path,

        @Default("Prefix") PathType pathType,

        @Required @Min(1) @Max(65535) @JsonPropertyDescription("Container port that receives the traffic.")
        Integer port,

        @JsonPropertyDescription(
                "HTTP (default), TCP (routed by SNI; the router terminates TLS), Passthrough (the replica terminates TLS), or RawTCP or UDP (each on a port that the zone allocates).")
        @Nullable
        Protocol protocol,

        @JsonPropertyDescription("PROXY protocol version that passes the client address to TCP and UDP replicas.")
        @Nullable
        ProxyProtocol proxyProtocol,

        @Nullable RouteRules rules) {
    public Entrypoint {
        path = Absent.or(path, "/");
        pathType = Absent.or(pathType, PathType.PREFIX);
    }

    /** Creates an HTTP entrypoint without rules. */
    public Entrypoint(@Nullable String host, String path, PathType pathType, Integer port) {
        this(host, path, pathType, port, null, null, null);
    }

    public Protocol speaks() {
        return Absent.or(protocol, Protocol.HTTP);
    }

    /** The path as routers match it. */
    public RoutePath routePath() {
        return RoutePath.ofLiteral(path, pathType == PathType.EXACT, rules != null && rules.restrictsAccess());
    }

    public Entrypoint withPort(int other) {
        return new Entrypoint(host, path, pathType, other, protocol, proxyProtocol, rules);
    }

    public Entrypoint withRules(@Nullable RouteRules others) {
        return new Entrypoint(host, path, pathType, port, protocol, proxyProtocol, others);
    }

    /** Whether both would receive the same traffic within one application. */
    public boolean collidesWith(Entrypoint other) {
        if (speaks().hasOwnPort() || other.speaks().hasOwnPort()) {
            return speaks() == other.speaks() && Objects.equals(port, other.port);
        }
        boolean havePaths = speaks() == Protocol.HTTP && other.speaks() == Protocol.HTTP;
        return Objects.equals(host, other.host)
                && (!havePaths || (path.equals(other.path) && pathType == other.pathType));
    }

    /** Routes all paths of the generated host to the port. */
    public static Entrypoint toPort(int port) {
        return new Entrypoint(null, "/", PathType.PREFIX, port);
    }

    /** Whether this entrypoint's path matches the request path, even if another entrypoint matches it more closely. */
    boolean covers(String requestPath) {
        String prefix = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return requestPath.equals(path)
                || (pathType == PathType.PREFIX
                        && (requestPath.equals(prefix) || requestPath.startsWith(prefix + "/")));
    }

    /** The protocol that clients use. */
    public enum Protocol {
        HTTP,
        TCP,
        @JsonProperty("Passthrough")
        PASSTHROUGH,
        UDP,
        @JsonProperty("RawTCP")
        RAWTCP;

        /** Whether it is routed by a port from a {@link PortPool} instead of by name. */
        public boolean hasOwnPort() {
            return PortPool.of(this).isPresent();
        }

        public PortSpec.Protocol transport() {
            return this == UDP ? PortSpec.Protocol.UDP : PortSpec.Protocol.TCP;
        }

        /** The spelling in manifests. */
        public String word() {
            return switch (this) {
                case PASSTHROUGH -> "Passthrough";
                case RAWTCP -> "RawTCP";
                case HTTP, TCP, UDP -> name();
            };
        }
    }

    /** Version of HAProxy's PROXY protocol. */
    public enum ProxyProtocol {
        V1,
        V2
    }

    /** How {@code path} is compared with the path of a request. */
    public enum PathType {
        @JsonProperty("Exact")
        EXACT,
        /** Matches the path and those below it, by whole segments. */
        @JsonProperty("Prefix")
        PREFIX
    }
}
