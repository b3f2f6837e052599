// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.net.URL;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The zone's settings, stored in the ConfigMap {@code statemesh-system/zone}. The constructor throws
 * IllegalArgumentException for invalid values. The ConfigMap can change while the zone runs, and has further keys that
 * {@link #toConfigMap} omits.
 *
 * @param name a DNS label, for example {@code local-1}
 * @param domain the parent of the zone's generated names, for example {@code statemesh.localhost}
 * @param httpsPort the routers' public HTTPS port
 * @param httpPort the routers' public HTTP port
 * @param registry the registry's host:port as nodes and the CLI reach it; empty if there is none
 * @param nodes a label selector for the zone's nodes, with the comma-separated terms {@code key=value},
 *     {@code key!=value}, {@code key} and {@code !key}; empty selects all nodes
 * @param chain comma-separated JSON-RPC URLs of the chain that elects the zone's nodes; empty disables elections
 * @param allowUnisolated whether a node that cannot enforce network policies may run the pods of all projects
 * @param machines null without edge machines; {@link #toConfigMap} omits it
 * @param refuseVulnerableRuntimes true if nodes with known container escapes cannot enroll, and otherwise null
 * @param alertDelaySeconds how long a check must fail before a control machine raises an alert; null for the default
 */
public record ZoneSettings(
        String name,
        String domain,
        int httpsPort,
        int httpPort,
        String registry,
        String nodes,
        String chain,
        EdgeSettings edge,
        Boolean allowUnisolated,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable RouterMachines machines,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean refuseVulnerableRuntimes,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer alertDelaySeconds) {
    /** Key of {@link #refuseVulnerableRuntimes} in the ConfigMap. Every value but {@code false} turns it on. */
    public static final String REFUSE_VULNERABLE_RUNTIMES = "refuseVulnerableRuntimes";

    /** Key of {@link #allowUnisolated} in the ConfigMap. Only the value {@code true} turns it on. */
    public static final String ALLOW_UNISOLATED = "allowUnisolated";

    /** Key of {@link #alertDelaySeconds} in the ConfigMap. */
    public static final String ALERT_DELAY_SECONDS = "alertDelaySeconds";

    /** Prometheus reads the checks this often. */
    private static final int MIN_ALERT_DELAY_SECONDS = 10;

    private static final int MAX_ALERT_DELAY_SECONDS = 600;
    private static final int MAX_PORT = 65_535;
    private static final String LABEL_KEY = "[A-Za-z0-9]([-A-Za-z0-9_./]{0,315}[A-Za-z0-9])?";
    private static final String LABEL_VALUE = "([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?";
    private static final String TERM = "(!?" + LABEL_KEY + "|" + LABEL_KEY + "!?=" + LABEL_VALUE + ")";
    private static final Pattern SELECTOR = Pattern.compile("(" + TERM + "(," + TERM + ")*)?");

    private static final String URL = "https?://[^\\s,/]+(/[^\\s,]*)?";
    private static final Pattern URLS = Pattern.compile("(" + URL + "(," + URL + ")*)?");

    public ZoneSettings {
        if (!Hostnames.isDnsLabel(name)) {
            throw new IllegalArgumentException("name must be a DNS label (a-z, 0-9, -; at most 63): " + name);
        }
        if (!Hostnames.isDnsName(domain)) {
            throw new IllegalArgumentException("domain must be a DNS name: " + domain);
        }
        requirePort("httpsPort", httpsPort);
        requirePort("httpPort", httpPort);
        Objects.requireNonNull(registry, "registry");
        if (!SELECTOR.matcher(nodes).matches()) {
            throw new IllegalArgumentException(
                    "nodes must be labels like 'statemesh.net/zone=prod', with commas between them: " + nodes);
        }
        chain = Objects.requireNonNullElse(chain, ""); // absent in files of earlier versions
        edge = Objects.requireNonNullElse(edge, EdgeSettings.NONE);
        allowUnisolated = Objects.requireNonNullElse(allowUnisolated, false);
        if (!URLS.matcher(chain).matches()) {
            throw new IllegalArgumentException(
                    "chain must be URLs like 'http://10.0.0.1:8545', with commas between them: " + chain);
        }
        if (alertDelaySeconds != null && !isAlertDelay(alertDelaySeconds)) {
            throw badAlertDelay(alertDelaySeconds.toString());
        }
    }

    /** Settings that admit every container runtime. */
    public ZoneSettings(
            String name,
            String domain,
            int httpsPort,
            int httpPort,
            String registry,
            String nodes,
            String chain,
            EdgeSettings edge,
            Boolean allowUnisolated,
            @Nullable RouterMachines machines) {
        this(name, domain, httpsPort, httpPort, registry, nodes, chain, edge, allowUnisolated, machines, null, null);
    }

    /** Settings without edge machines. */
    public ZoneSettings(
            String name,
            String domain,
            int httpsPort,
            int httpPort,
            String registry,
            String nodes,
            String chain,
            EdgeSettings edge,
            Boolean allowUnisolated) {
        this(name, domain, httpsPort, httpPort, registry, nodes, chain, edge, allowUnisolated, null);
    }

    /** Settings of a zone that requires isolation between projects. */
    public ZoneSettings(
            String name,
            String domain,
            int httpsPort,
            int httpPort,
            String registry,
            String nodes,
            String chain,
            EdgeSettings edge) {
        this(name, domain, httpsPort, httpPort, registry, nodes, chain, edge, false);
    }

    /** Settings without public network settings. */
    public ZoneSettings(
            String name, String domain, int httpsPort, int httpPort, String registry, String nodes, String chain) {
        this(name, domain, httpsPort, httpPort, registry, nodes, chain, EdgeSettings.NONE);
    }

    /** Settings without elections. */
    public ZoneSettings(String name, String domain, int httpsPort, int httpPort, String registry, String nodes) {
        this(name, domain, httpsPort, httpPort, registry, nodes, "");
    }

    /** Settings that select all nodes. */
    public ZoneSettings(String name, String domain, int httpsPort, int httpPort, String registry) {
        this(name, domain, httpsPort, httpPort, registry, "");
    }

    /** Reads the ConfigMap. Throws IllegalArgumentException that names the key when one is missing or wrong. */
    public static ZoneSettings from(ConfigMap configMap) {
        Map<String, String> data = configMap.getData() == null ? Map.of() : configMap.getData();
        return new ZoneSettings(
                required(data, "name"),
                required(data, "domain"),
                port(data, "httpsPort"),
                port(data, "httpPort"),
                data.getOrDefault("registry", ""),
                data.getOrDefault("nodes", ""),
                data.getOrDefault("chain", ""),
                EdgeSettings.from(data),
                "true".equals(data.get(ALLOW_UNISOLATED)),
                RouterMachines.from(data),
                data.getOrDefault(REFUSE_VULNERABLE_RUNTIMES, "false").equals("false") ? null : true,
                alertDelay(data));
    }

    public ConfigMap toConfigMap() {
        Map<String, String> data = new LinkedHashMap<>();
        data.put("name", name);
        data.put("domain", domain);
        data.put("httpsPort", Integer.toString(httpsPort));
        data.put("httpPort", Integer.toString(httpPort));
        data.put("registry", registry);
        if (!nodes.isEmpty()) {
            data.put("nodes", nodes);
        }
        if (!chain.isEmpty()) {
            data.put("chain", chain);
        }
        if (allowUnisolated) {
            data.put(ALLOW_UNISOLATED, "true");
        }
        if (Boolean.TRUE.equals(refuseVulnerableRuntimes)) {
            data.put(REFUSE_VULNERABLE_RUNTIMES, "true");
        }
        if (alertDelaySeconds != null) {
            data.put(ALERT_DELAY_SECONDS, alertDelaySeconds.toString());
        }
        data.putAll(edge.toData());
        return new ConfigMapBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SystemNames.ZONE_CONFIG_MAP))
                .withData(data)
                .build();
    }

    /**
     * Returns the addresses that DNS lists for applications. Edge machines replace the control machines, but not other
     * addresses that the administrator has set, such as a load balancer's.
     */
    public List<String> routerAddresses() {
        return machines != null && machines.control().containsAll(edge.addresses())
                ? machines.edge()
                : edge.addresses();
    }

    public List<String> chainUrls() {
        return chain.isEmpty() ? List.of() : List.of(chain.split(",", -1));
    }

    /** Returns {@code https://host}, with the port unless it is 443. */
    public String httpsUrl(String host) {
        return "https://" + host + (httpsPort == 443 ? "" : ":" + httpsPort);
    }

    private static String required(Map<String, String> data, String key) {
        String value = data.get(key);
        if (value == null || value.isBlank()) {
            throw new IllegalArgumentException("ConfigMap " + SystemNames.NAMESPACE + "/" + SystemNames.ZONE_CONFIG_MAP
                    + " has no value for '" + key + "'");
        }
        return value;
    }

    private static int port(Map<String, String> data, String key) {
        String value = required(data, key);
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(key + " must be a number from 1 to 65535: " + value, e);
        }
    }

    private static @Nullable Integer alertDelay(Map<String, String> data) {
        String value = data.get(ALERT_DELAY_SECONDS);
        if (value != null && !value.matches("[0-9]{1,9}")) {
            throw badAlertDelay(value);
        }
        return value == null ? null : Integer.valueOf(value);
    }

    private static IllegalArgumentException badAlertDelay(String value) {
        return new IllegalArgumentException(ALERT_DELAY_SECONDS + " must be a number from " + MIN_ALERT_DELAY_SECONDS
                + " to " + MAX_ALERT_DELAY_SECONDS + ": " + value);
    }

    /** Returns whether a number is a valid value of the setting {@code alertDelaySeconds}. */
    public static boolean isAlertDelay(long seconds) {
        return seconds >= MIN_ALERT_DELAY_SECONDS && seconds <= MAX_ALERT_DELAY_SECONDS;
    }

    private static void requirePort(String name, int port) {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException(name + " must be from 1 to 65535: " + port);
        }
    }

    /** Returns whether a text is a valid value of the setting {@code nodes}. */
    public static boolean isNodeSelector(String text) {
        return SELECTOR.matcher(text).matches();
    }
}
