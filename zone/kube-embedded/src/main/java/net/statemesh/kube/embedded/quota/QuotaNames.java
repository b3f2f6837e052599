// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.quota;

import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.rules.Quantity;

/** Interprets the names in a quota's {@code spec.hard}. */
final class QuotaNames {

    static final String PODS = "pods";
    static final String CLAIMS = "persistentvolumeclaims";
    static final String COUNT = "count/";
    static final String OF_CLASS = ".storageclass.storage.k8s.io/";

    /** The supported names, for error messages. */
    static final List<String> EXAMPLES = List.of(
            "configmaps",
            "count/RESOURCE.GROUP",
            "cpu",
            "ephemeral-storage",
            "limits.cpu",
            "limits.ephemeral-storage",
            "limits.memory",
            "memory",
            CLAIMS,
            PODS,
            "replicationcontrollers",
            "requests.cpu",
            "requests.ephemeral-storage",
            "requests.memory",
            "requests.storage",
            "requests.DOMAIN/RESOURCE",
            "resourcequotas",
            "secrets",
            "services",
            "services.loadbalancers",
            "services.nodeports",
            "CLASS" + OF_CLASS + CLAIMS,
            "CLASS" + OF_CLASS + "requests.storage");

    private static final Set<String> COUNTED =
            Set.of(PODS, CLAIMS, "configmaps", "replicationcontrollers", "resourcequotas", "secrets", "services");
    private static final Pattern OF_CONTAINERS = Pattern.compile(
            "(requests\\.|limits\\.)?(cpu|memory|ephemeral-storage)|(requests\\.)?hugepages-\\w+|requests\\.[^/]+/[^/]+");

    private QuotaNames() {}

    /** Returns the ID of the limited resource, or empty for an unknown name. */
    static String resource(String name) {
        if (name.startsWith(COUNT)) {
            return name.substring(COUNT.length());
        }
        if (name.equals("requests.storage")
                || name.endsWith(OF_CLASS + "requests.storage")
                || name.endsWith(OF_CLASS + CLAIMS)) {
            return CLAIMS;
        }
        if (name.equals("services.loadbalancers") || name.equals("services.nodeports")) {
            return "services";
        }
        return COUNTED.contains(name) ? name : OF_CONTAINERS.matcher(name).matches() ? PODS : "";
    }

    /** Normalizes a name such as {@code cpu} to {@code requests.cpu}. */
    static String plain(String name) {
        return OF_CONTAINERS.matcher(name).matches() && !name.contains(".") ? "requests." + name : name;
    }

    static boolean isCount(String name) {
        return name.startsWith(COUNT)
                || COUNTED.contains(name)
                || name.startsWith("services.")
                || name.endsWith(OF_CLASS + CLAIMS);
    }

    /** Formats an amount in thousandths as a quantity. */
    static String text(String name, BigInteger milli) {
        boolean bytes =
                !isCount(name) && (name.endsWith("memory") || name.endsWith("storage") || name.contains("hugepages-"));
        return bytes ? Quantity.ofBytes(milli.divide(BigInteger.valueOf(1000))) : Quantity.ofMilli(milli);
    }
}
