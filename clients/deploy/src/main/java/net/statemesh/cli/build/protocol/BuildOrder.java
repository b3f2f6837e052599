// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.protocol;

import java.util.List;
import java.util.Objects;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.source.git.GitAddress;
import org.jspecify.annotations.Nullable;

/**
 * What the pod has to build. It holds no credentials of the zone, but may hold those of git and of other registries. The pod checks the version.
 *
 * @param description the sources, as messages name them
 * @param git the repository to fetch; null if a source archive of {@code sourceBytes} follows
 * @param isSelection whether the ignore files have been applied to that archive
 * @param registryName the host and port in the names of the zone's images
 * @param registryAddress the host and port at which that registry accepts pushes
 * @param authorityPem the CA of its certificate
 * @param routerAuthorityPem the CA of the zone's own host names, or null if the client does not know it
 */
public record BuildOrder(
        int version,
        String project,
        String application,
        BuildSettings settings,
        @Nullable Integer port,
        String description,
        @Nullable GitAddress git,
        long sourceBytes,
        boolean isSelection,
        String registryName,
        String registryAddress,
        @Nullable String authorityPem,
        List<RegistryLogin> logins,
        @Nullable String routerAuthorityPem) {
    public static final int VERSION = 1;

    /** An older client sends no logins. */
    public BuildOrder {
        logins = List.copyOf(Objects.requireNonNullElse(logins, List.of()));
    }

    public BuildOrder(
            int version,
            String project,
            String application,
            BuildSettings settings,
            @Nullable Integer port,
            String description,
            @Nullable GitAddress git,
            long sourceBytes,
            boolean isSelection,
            String registryName,
            String registryAddress,
            @Nullable String authorityPem) {
        this(
                version,
                project,
                application,
                settings,
                port,
                description,
                git,
                sourceBytes,
                isSelection,
                registryName,
                registryAddress,
                authorityPem,
                List.of(),
                null);
    }
}
