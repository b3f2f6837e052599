// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.machine.Json;

/**
 * Lists every pod spec field of the Kubernetes client's model, which a test enforces. A listed field is either handled,
 * or a new pod is rejected with the field's path.
 *
 * <p>Each line gives a Kubernetes type and its fields. {@code name} is implemented. {@code name:Type} is implemented
 * and has nested fields. {@code name*} is not inspected, because other code handles everything below it.
 * {@code name=A|B} may have only these values, and {@code !name} must be unset, empty, false or 0. SELinux labels have
 * no effect, as on any Kubernetes node without SELinux.
 */
final class FieldTable {
    private static final String TABLE = """
            PodSpec: containers:Container initContainers:Container !ephemeralContainers volumes:Volume restartPolicy
            PodSpec: terminationGracePeriodSeconds activeDeadlineSeconds readinessGates:PodReadinessGate shareProcessNamespace
            PodSpec: hostname subdomain setHostnameAsFQDN !hostnameOverride hostAliases:HostAlias dnsPolicy dnsConfig:PodDNSConfig
            PodSpec: securityContext:PodSecurityContext imagePullSecrets:LocalObjectReference overhead os:PodOS
            PodSpec: !hostNetwork !hostPID !hostIPC hostUsers=true !runtimeClassName !resourceClaims !resources
            PodSpec: nodeName nodeSelector affinity* tolerations* topologySpreadConstraints* schedulerName schedulingGates*
            PodSpec: priority priorityClassName preemptionPolicy serviceAccount serviceAccountName automountServiceAccountToken
            PodSpec: enableServiceLinks !evictionResponders !schedulingGroup
            PodReadinessGate: conditionType
            HostAlias: ip hostnames
            PodDNSConfig: nameservers searches options:PodDNSConfigOption
            PodDNSConfigOption: name value
            LocalObjectReference: name
            PodOS: name=linux
            PodSecurityContext: runAsUser runAsGroup runAsNonRoot supplementalGroups supplementalGroupsPolicy=Merge fsGroup
            PodSecurityContext: fsGroupChangePolicy sysctls:Sysctl seccompProfile:SeccompProfile appArmorProfile:AppArmorProfile
            PodSecurityContext: seLinuxOptions:SELinuxOptions seLinuxChangePolicy !windowsOptions
            SELinuxOptions: level type=container_t|container_init_t|container_kvm_t|container_engine_t !user !role
            Sysctl: name value
            SeccompProfile: type=RuntimeDefault|Unconfined !localhostProfile
            AppArmorProfile: type=RuntimeDefault !localhostProfile
            Container: name image imagePullPolicy command args workingDir env:EnvVar envFrom:EnvFromSource ports:ContainerPort
            Container: resources:ResourceRequirements resizePolicy* restartPolicy=Always !restartPolicyRules stdin stdinOnce tty
            Container: lifecycle:Lifecycle startupProbe:Probe livenessProbe:Probe readinessProbe:Probe
            Container: terminationMessagePath terminationMessagePolicy volumeMounts:VolumeMount !volumeDevices
            Container: securityContext:SecurityContext
            EnvVar: name value valueFrom:EnvVarSource
            EnvVarSource: fieldRef:ObjectFieldSelector resourceFieldRef:ResourceFieldSelector configMapKeyRef:ConfigMapKeySelector
            EnvVarSource: secretKeyRef:SecretKeySelector !fileKeyRef
            ObjectFieldSelector: apiVersion fieldPath
            ResourceFieldSelector: containerName resource divisor
            ConfigMapKeySelector: name key optional
            SecretKeySelector: name key optional
            EnvFromSource: prefix configMapRef:ConfigMapEnvSource secretRef:SecretEnvSource
            ConfigMapEnvSource: name optional
            SecretEnvSource: name optional
            ContainerPort: name containerPort protocol !hostPort hostIP
            ResourceRequirements: limits requests !claims
            Lifecycle: postStart:LifecycleHandler preStop:LifecycleHandler !stopSignal
            LifecycleHandler: exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction sleep:SleepAction
            Probe: exec:ExecAction httpGet:HTTPGetAction tcpSocket:TCPSocketAction grpc:GRPCAction initialDelaySeconds periodSeconds
            Probe: timeoutSeconds successThreshold failureThreshold terminationGracePeriodSeconds
            ExecAction: command
            HTTPGetAction: scheme host port path httpHeaders:HTTPHeader !protocol
            HTTPHeader: name value
            TCPSocketAction: host port
            SleepAction: seconds
            GRPCAction: port service mode=Plaintext
            SecurityContext: runAsUser runAsGroup runAsNonRoot readOnlyRootFilesystem allowPrivilegeEscalation privileged
            SecurityContext: capabilities:Capabilities seccompProfile:SeccompProfile appArmorProfile:AppArmorProfile procMount=Default
            SecurityContext: seLinuxOptions:SELinuxOptions !windowsOptions
            Capabilities: add drop
            VolumeMount: name mountPath readOnly subPath subPathExpr mountPropagation=None|HostToContainer recursiveReadOnly=Disabled|IfPossible
            VolumeMount: !bindMountOptions
            Volume: name emptyDir:EmptyDirVolumeSource configMap:ConfigMapVolumeSource secret:SecretVolumeSource
            Volume: projected:ProjectedVolumeSource downwardAPI:DownwardAPIVolumeSource hostPath:HostPathVolumeSource !image !ephemeral
            Volume: persistentVolumeClaim:PersistentVolumeClaimVolumeSource
            Volume: !csi !nfs !iscsi !fc !cephfs !rbd !glusterfs !gitRepo !flexVolume !flocker !quobyte
            Volume: !storageos !scaleIO !portworxVolume !photonPersistentDisk !vsphereVolume !cinder !azureDisk !azureFile
            Volume: !awsElasticBlockStore !gcePersistentDisk
            EmptyDirVolumeSource: medium=Memory sizeLimit mode=511
            HostPathVolumeSource: path type
            PersistentVolumeClaimVolumeSource: claimName readOnly
            ConfigMapVolumeSource: name items:KeyToPath defaultMode !defaultUser optional
            SecretVolumeSource: secretName items:KeyToPath defaultMode !defaultUser optional
            KeyToPath: key path mode !user
            DownwardAPIVolumeSource: items:DownwardAPIVolumeFile defaultMode !defaultUser
            DownwardAPIVolumeFile: path mode !user fieldRef:ObjectFieldSelector resourceFieldRef:ResourceFieldSelector
            ProjectedVolumeSource: sources:VolumeProjection defaultMode !defaultUser
            VolumeProjection: configMap:ConfigMapProjection secret:SecretProjection downwardAPI:DownwardAPIProjection
            VolumeProjection: serviceAccountToken:ServiceAccountTokenProjection !clusterTrustBundle !podCertificate
            ServiceAccountTokenProjection: audience expirationSeconds path !user
            ConfigMapProjection: name items:KeyToPath optional
            SecretProjection: name items:KeyToPath optional
            DownwardAPIProjection: items:DownwardAPIVolumeFile
            """;

    /** The values that a field may have. */
    sealed interface Rule {
        /** Any value is accepted. */
        record Free() implements Rule {}

        /** The field is an object or list of {@code type}. */
        record Fields(String type) implements Rule {}

        /** Only these values are accepted. An empty list stands for {@code !name}. */
        record Only(List<String> accepted) implements Rule {}

        /** Another component handles the whole subtree. */
        record OfOthers() implements Rule {}
    }

    /** The rules by type and field. */
    static final Map<String, Map<String, Rule>> RULES = parse();

    private FieldTable() {}

    /** Returns a refusal for the first unsupported field. A field that the table does not list is accepted. */
    static Optional<Refusal> refusal(PodSpec spec) {
        return refusal(Json.tree(spec));
    }

    static Optional<Refusal> refusal(JsonNode spec) {
        return refusals(spec).findFirst();
    }

    static Stream<Refusal> refusals(JsonNode spec) {
        return below("PodSpec", "spec", spec);
    }

    private static Stream<Refusal> below(String type, String path, JsonNode object) {
        Map<String, Rule> rules = RULES.getOrDefault(type, Map.of());
        return object.properties().stream()
                .flatMap(field -> judge(
                        rules.getOrDefault(field.getKey(), new Rule.Free()),
                        path + "." + field.getKey(),
                        field.getValue()));
    }

    private static Stream<Refusal> judge(Rule rule, String path, JsonNode value) {
        return switch (rule) {
            case Rule.Free _, Rule.OfOthers _ -> Stream.empty();
            case Rule.Fields fields
            when value.isArray() ->
                IntStream.range(0, value.size())
                        .boxed()
                        .flatMap(i -> below(fields.type(), path + "[" + name(value.get(i), i) + "]", value.get(i)));
            case Rule.Fields fields -> below(fields.type(), path, value);
            case Rule.Only only -> only(only.accepted(), path, value);
        };
    }

    private static Stream<Refusal> only(List<String> accepted, String path, JsonNode value) {
        boolean off = accepted.isEmpty()
                && (value.asText().equals("false") || value.asText().equals("0"));
        if (!isSet(value) || off || accepted.contains(value.asText())) {
            return Stream.empty();
        }
        return Stream.of(new Refusal(
                "FieldUnsupported",
                path + " is " + (value.isValueNode() ? value.asText() : "set") + "; accepted: "
                        + (accepted.isEmpty() ? "none" : String.join(", ", accepted)) + "."));
    }

    private static boolean isSet(JsonNode value) {
        return value.isValueNode() ? !value.isNull() && !value.asText().isEmpty() : !value.isEmpty();
    }

    private static String name(JsonNode item, int index) {
        return item.path("name").asText(String.valueOf(index));
    }

    private static Map<String, Map<String, Rule>> parse() {
        Map<String, Map<String, Rule>> rules = new LinkedHashMap<>();
        TABLE.lines().forEach(line -> {
            String[] typeAndFields = line.split(": ", 2);
            Map<String, Rule> fields = rules.computeIfAbsent(typeAndFields[0], _ -> new LinkedHashMap<>());
            for (String field : typeAndFields[1].split(" ", -1)) {
                fields.put(field.replaceFirst("^!", "").replaceFirst("[:=*].*$", ""), rule(field));
            }
        });
        return rules;
    }

    private static Rule rule(String field) {
        int type = field.indexOf(':');
        int values = field.indexOf('=');
        if (field.startsWith("!")) {
            return new Rule.Only(List.of());
        }
        if (type > 0) {
            return new Rule.Fields(field.substring(type + 1));
        }
        return values > 0
                ? new Rule.Only(List.of(field.substring(values + 1).split("\\|", -1)))
                : field.endsWith("*") ? new Rule.OfOthers() : new Rule.Free();
    }
}
