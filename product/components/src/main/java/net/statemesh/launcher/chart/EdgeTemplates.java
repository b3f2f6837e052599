// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chart;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.zone.install.RouterPods;

/** What the chart has of the {@link EdgeSettings}. They add entries and ports, so no replacement of a value will do. */
final class EdgeTemplates {
    static final String VALUES = """
            # Public access to the zone. These optional values match the flags of `statemesh zone install`.
            # Ports for UDP entrypoints, FIRST-LAST.
            udpPorts: ""
            # Ports for RawTCP entrypoints, FIRST-LAST. Use other numbers than for UDP, because Helm merges equal ones.
            tcpPorts: ""
            # Port on which routers serve the zone's DNS records. 0 disables the name server.
            dnsPort: 0
            # IP addresses of the routers, and of the zone's name servers.
            addresses: []
            nameServers: []
            # ACME directory URLs, whose terms of service you accept, and CA certificates for reaching them (use --set-file).
            acme: []
            acmeRoots: ""
            # Email address of the ACME account, and the certificate profile to request, such as shortlived.
            acmeContact: ""
            acmeProfile: ""
            # CAA record values: the only CAs that may issue certificates for the zone.
            caa: []
            # DNS resolver (IP:PORT) for verifying custom domains.
            resolver: ""
            # Address ranges of load balancers that send the PROXY protocol.
            proxyFrom: []
            # Address ranges of CDNs and HTTP proxies whose X-Forwarded-For header names the client.
            trustedProxies: []
            """;

    /** For the end of a line of the data of the zone's ConfigMap. */
    static final String SETTINGS = """

            {{- if and .Values.dnsPort (not (or .Values.nameServers .Values.addresses)) }}
            {{- fail "dnsPort needs nameServers: the addresses of routers that the parent domain names as its servers" }}
            {{- else if and .Values.acme (not .Values.dnsPort) }}
            {{- fail "acme needs dnsPort: CAs query the zone's own name servers" }}
            {{- end }}
            {{- range $key := list %s }}
            {{- with index $.Values $key }}
              {{ $key }}: {{ join "," . | quote }}
            {{- end }}
            {{- end }}""".formatted(Stream.of(EdgeSettings.class.getRecordComponents())
            .map(setting -> '"' + setting.getName() + '"')
            .collect(Collectors.joining(" ")));

    private static final Pattern LAST_PORT =
            Pattern.compile("( *)- containerPort: " + RouterPods.HTTP3_PORT + "\n.*\n.*\n");

    private EdgeTemplates() {}

    /** The routers' pods get the ports that {@link RouterPods} would give them; other objects stay as they are. */
    static String withPorts(String yaml) {
        return LAST_PORT
                .matcher(yaml)
                .replaceFirst(last -> Matcher.quoteReplacement(last.group() + ports(last.group(1))));
    }

    private static String ports(String indent) {
        return """
            {{- with .Values.dnsPort }}
            %1$s- {containerPort: %2$d, hostPort: {{ . }}, protocol: UDP}
            %1$s- {containerPort: %3$d, hostPort: {{ . }}, protocol: TCP}
            {{- end }}
            {{- range $protocol := list "udp" "tcp" }}
            {{- with index $.Values (print $protocol "Ports") }}
            {{- $ends := splitList "-" (toString .) }}
            {{- $ports := untilStep (atoi (first $ends)) (atoi (last $ends) | add1 | int) 1 }}
            {{- if or (ne (len $ends) 2) (not $ports) (gt (len $ports) %4$d) (lt (atoi (first $ends)) %5$d) (gt (atoi (last $ends)) 65535) }}
            {{- fail (print $protocol "Ports must be a range like 20000-20099, from %5$d up, with %4$d ports at most: " .) }}
            {{- end }}
            {{- range $ports }}
            %1$s- {containerPort: {{ . }}, hostPort: {{ . }}, protocol: {{ upper $protocol }} }
            {{- end }}
            {{- end }}
            {{- end }}
            """.formatted(
                        indent,
                        RouterPods.DNS_UDP_PORT,
                        RouterPods.DNS_TCP_PORT,
                        EdgeSettings.MAX_UDP_PORTS,
                        EdgeSettings.FIRST_FREE_PORT);
    }
}
