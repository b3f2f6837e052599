// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code up -o json} prints.
 *
 * @param kubeconfig path
 * @param caCertificate path of the CA that customers trust
 * @param example null with {@code --bare}
 * @param isolationWarnings one entry for each node that does not enforce network policies
 */
public record UpResult(
        String zone,
        String kubeconfig,
        String caCertificate,
        int httpsPort,
        List<String> nodes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Example example,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> isolationWarnings) {
    public UpResult {
        nodes = List.copyOf(nodes);
        isolationWarnings = isolationWarnings == null ? List.of() : List.copyOf(isolationWarnings);
    }

    /** The result for a zone whose nodes all enforce network policies. */
    public UpResult(
            String zone,
            String kubeconfig,
            String caCertificate,
            int httpsPort,
            List<String> nodes,
            @Nullable Example example) {
        this(zone, kubeconfig, caCertificate, httpsPort, nodes, example, List.of());
    }

    /** The example application that was deployed. */
    public record Example(String name, String url) {}
}
