// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import net.statemesh.dns.ServiceNames;
import org.jspecify.annotations.NullMarked;

/** Builds the environment variables that a kubelet sets for the API server and the Services of a pod's namespace. */
@NullMarked
public final class ServiceLinks {

    /** Limits the Services per pod, because a process with too large an environment cannot start. */
    static final int MAX_SERVICES = 500;

    private static final String API_NAMESPACE = "default";
    private static final String API = "kubernetes";

    private ServiceLinks() {}

    /**
     * Returns whether the pod may use the API server. Application replicas without a token get neither its variables
     * nor network access to it.
     */
    public static boolean knowsApi(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null
                || !labels.containsKey(net.statemesh.api.Labels.APPLICATION)
                || !Boolean.FALSE.equals(pod.getSpec().getAutomountServiceAccountToken());
    }

    /** Returns a pod's variables, given all Services of the zone. */
    public static Map<String, String> of(Pod pod, List<ServiceNames> all) {
        Map<String, String> variables = new LinkedHashMap<>();
        if (!Boolean.FALSE.equals(pod.getSpec().getEnableServiceLinks())) {
            all.stream()
                    .filter(service ->
                            service.namespace().equals(pod.getMetadata().getNamespace()) && !isApi(service))
                    .filter(service ->
                            !service.addresses().isEmpty() && !service.ports().isEmpty())
                    .sorted(Comparator.comparing(ServiceNames::name))
                    .limit(MAX_SERVICES)
                    .forEach(service ->
                            link(variables, service.name(), service.addresses().getFirst(), service.ports()));
        }
        if (knowsApi(pod)) {
            all.stream().filter(ServiceLinks::isApi).forEach(api -> linkApi(variables, api));
        }
        return variables;
    }

    private static boolean isApi(ServiceNames service) {
        return service.namespace().equals(API_NAMESPACE) && service.name().equals(API);
    }

    /** If the Service has no cluster IP on this node, pods get the API server's own address. */
    private static void linkApi(Map<String, String> variables, ServiceNames api) {
        if (!api.addresses().isEmpty()) {
            link(variables, API, api.addresses().getFirst(), api.ports());
        } else if (!api.endpoints().isEmpty()) {
            link(
                    variables,
                    API,
                    api.endpoints().getFirst().address(),
                    api.endpoints().getFirst().ports());
        }
    }

    private static void link(Map<String, String> variables, String name, String host, List<ServiceNames.Port> ports) {
        String prefix = variable(name);
        variables.put(prefix + "_SERVICE_HOST", host);
        for (ServiceNames.Port port : ports) {
            String number = Integer.toString(port.number());
            String url = port.protocol() + "://" + host + ":" + number;
            if (port.equals(ports.getFirst())) {
                variables.put(prefix + "_SERVICE_PORT", number);
                variables.put(prefix + "_PORT", url);
            }
            if (!port.name().isEmpty()) {
                variables.put(prefix + "_SERVICE_PORT_" + variable(port.name()), number);
            }
            String own = prefix + "_PORT_" + number + "_" + variable(port.protocol());
            variables.put(own, url);
            variables.put(own + "_PROTO", port.protocol());
            variables.put(own + "_PORT", number);
            variables.put(own + "_ADDR", host);
        }
    }

    private static String variable(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
