// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.run.Run;

/** Builds Kubernetes API paths. */
public final class ApiPaths {
    private static final String STATEMESH = "/apis/" + ApiGroup.API_VERSION;
    private static final String CORE = "/api/v1";

    private ApiPaths() {}

    public static String applications(String project) {
        return STATEMESH + "/namespaces/" + encode(project) + "/applications";
    }

    public static String allApplications() {
        return STATEMESH + "/applications";
    }

    public static String application(String project, String name) {
        return applications(project) + "/" + encode(name);
    }

    public static String releases(String project, String applicationId) {
        return STATEMESH + "/namespaces/" + encode(project) + "/releases?labelSelector="
                + encode(Labels.APPLICATION_ID + "=" + applicationId);
    }

    public static String runs(String project) {
        return STATEMESH + within(project) + "/runs";
    }

    public static String fileSystems(String project) {
        return STATEMESH + within(project) + "/filesystems";
    }

    public static String domains(String project) {
        return STATEMESH + within(project) + "/customdomains";
    }

    public static String projects() {
        return STATEMESH + "/projects";
    }

    public static String project(String name) {
        return projects() + "/" + encode(name);
    }

    public static String nodes() {
        return CORE + "/nodes";
    }

    /** Returns the path of the nodes that match a label selector. An empty selector matches all. */
    public static String nodes(String selector) {
        return selector.isEmpty() ? nodes() : nodes() + "?labelSelector=" + encode(selector);
    }

    public static String node(String name) {
        return nodes() + "/" + encode(name);
    }

    public static String pod(String project, String name) {
        return CORE + "/namespaces/" + encode(project) + "/pods/" + encode(name);
    }

    /** Returns the path of an application's pods, excluding those of runs. */
    public static String replicas(String project, String application) {
        return pods(project, Labels.APPLICATION + "=" + application + ",!" + Run.LABEL);
    }

    public static String pods(String project, String selector) {
        return CORE + "/namespaces/" + encode(project) + "/pods?labelSelector=" + encode(selector);
    }

    /** Returns the path of the current usage of an application's replicas in the Kubernetes resource metrics API. */
    public static String replicaUsage(String project, String application) {
        return "/apis/metrics.k8s.io/v1beta1/namespaces/" + encode(project) + "/pods?labelSelector="
                + encode(Labels.APPLICATION + "=" + application + ",!" + Run.LABEL);
    }

    public static String events(String project) {
        return CORE + "/namespaces/" + encode(project) + "/events";
    }

    public static String history(String namespace, String name) {
        return STATEMESH + "/namespaces/" + encode(namespace) + "/histories/" + encode(name);
    }

    public static String podsOn(String node) {
        return CORE + "/pods?fieldSelector=" + encode("spec.nodeName=" + node);
    }

    /** An empty project name selects all projects. */
    public static String claims(String project) {
        return "/api/v1" + within(project) + "/persistentvolumeclaims";
    }

    /** An empty project name selects all projects. */
    public static String volumes(String project) {
        return "/apis/" + ApiGroup.API_VERSION + within(project) + "/volumes";
    }

    public static String services(String project) {
        return CORE + within(project) + "/services";
    }

    public static String secrets(String project) {
        return "/api/v1" + within(project) + "/secrets";
    }

    private static String within(String project) {
        return project.isEmpty() ? "" : "/namespaces/" + encode(project);
    }

    public static String zoneSettings() {
        return CORE + "/namespaces/" + SystemNames.NAMESPACE + "/configmaps/" + SystemNames.ZONE_CONFIG_MAP;
    }

    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
