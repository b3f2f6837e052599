// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.SecretKey;
import net.statemesh.daemon.Metrics;
import net.statemesh.kube.embedded.authn.Authentication;
import net.statemesh.kube.embedded.authn.ClientCertificates;
import net.statemesh.kube.embedded.authn.ServiceAccountTokens;
import net.statemesh.kube.embedded.authn.TokenKey;
import net.statemesh.kube.embedded.authn.TokenRequests;
import net.statemesh.kube.embedded.authz.Audit;
import net.statemesh.kube.embedded.authz.Authorizer;
import net.statemesh.kube.embedded.authz.CreationRight;
import net.statemesh.kube.embedded.authz.Escalation;
import net.statemesh.kube.embedded.authz.NodeAuthorizer;
import net.statemesh.kube.embedded.authz.NodeRestriction;
import net.statemesh.kube.embedded.authz.Rbac;
import net.statemesh.kube.embedded.crd.CustomRules;
import net.statemesh.kube.embedded.crd.CustomTypes;
import net.statemesh.kube.embedded.crd.DefinitionRules;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.crud.DefaultIngressClass;
import net.statemesh.kube.embedded.crud.Deleter;
import net.statemesh.kube.embedded.crud.Guard;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.crud.OwnObjects;
import net.statemesh.kube.embedded.crud.ResourceService;
import net.statemesh.kube.embedded.crud.Validation;
import net.statemesh.kube.embedded.discovery.Discovery;
import net.statemesh.kube.embedded.discovery.Documents;
import net.statemesh.kube.embedded.discovery.OpenApi;
import net.statemesh.kube.embedded.endpoints.EndpointController;
import net.statemesh.kube.embedded.endpoints.EndpointsMirror;
import net.statemesh.kube.embedded.expiry.EventExpiry;
import net.statemesh.kube.embedded.gc.Collector;
import net.statemesh.kube.embedded.http.HttpServer;
import net.statemesh.kube.embedded.http.ServerTls;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.pod.Binding;
import net.statemesh.kube.embedded.pod.DisruptionBudgets;
import net.statemesh.kube.embedded.pod.Eviction;
import net.statemesh.kube.embedded.pod.PodPriority;
import net.statemesh.kube.embedded.pod.ServiceAccountAdmission;
import net.statemesh.kube.embedded.pod.TokenVolume;
import net.statemesh.kube.embedded.policy.ValidatingPolicies;
import net.statemesh.kube.embedded.proxy.KubeletConnector;
import net.statemesh.kube.embedded.proxy.NodeProxy;
import net.statemesh.kube.embedded.proxy.PodLogs;
import net.statemesh.kube.embedded.proxy.PodProxy;
import net.statemesh.kube.embedded.proxy.PodStreams;
import net.statemesh.kube.embedded.proxy.PodTargets;
import net.statemesh.kube.embedded.proxy.ResourceUsage;
import net.statemesh.kube.embedded.quota.LimitRanges;
import net.statemesh.kube.embedded.quota.QuotaAdmission;
import net.statemesh.kube.embedded.quota.QuotaRules;
import net.statemesh.kube.embedded.quota.QuotaStatus;
import net.statemesh.kube.embedded.request.Body;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.rules.BuiltinRules;
import net.statemesh.kube.embedded.rules.KindRules;
import net.statemesh.kube.embedded.rules.ServiceRules;
import net.statemesh.kube.embedded.service.NodePorts;
import net.statemesh.kube.embedded.service.ServiceAddresses;
import net.statemesh.kube.embedded.standing.ApiEndpoints;
import net.statemesh.kube.embedded.standing.ApiService;
import net.statemesh.kube.embedded.standing.RootCertificates;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.watch.Watches;
import net.statemesh.kube.embedded.webhook.AdmissionWebhooks;
import net.statemesh.machine.Parts;

/**
 * The embedded Kubernetes API server. It runs in one process, stores objects on local disk and serves HTTPS. It is
 * never replicated (ADR 25).
 */
public final class ApiServer implements AutoCloseable {
    private final Parts parts;
    private final HttpServer http;
    private final Metrics metrics;

    private ApiServer(Parts parts, HttpServer http, Metrics metrics) {
        this.parts = parts;
        this.http = http;
        this.metrics = metrics;
    }

    public static ApiServer start(ApiServerConfig config) throws IOException {
        return start(config, Audit.NONE);
    }

    public static ApiServer start(ApiServerConfig config, Audit audit) throws IOException {
        return start(config, audit, List.of());
    }

    /** Starts the server. The extra admission {@code steps} run after mutating webhooks and before validation. */
    public static ApiServer start(ApiServerConfig config, Audit audit, List<Admission.Step> steps) throws IOException {
        Parts parts = new Parts();
        try {
            return start(config, audit, steps, parts, InstantSource.system());
        } catch (GeneralSecurityException | InterruptedException e) {
            parts.close();
            throw new IOException("API server cannot start: " + e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    /** Returns the port of the first listen address. */
    public int port() {
        return http.port();
    }

    /** Returns the metrics served at {@code /metrics}. The rest of the process may add to them. */
    public Metrics metrics() {
        return metrics;
    }

    @Override
    public void close() {
        parts.close();
    }

    private static ApiServer start(
            ApiServerConfig config, Audit audit, List<Admission.Step> steps, Parts parts, InstantSource clock)
            throws IOException, GeneralSecurityException, InterruptedException {
        ObjectStore store = parts.keep(ObjectStore.open(config.dataDirectory()));
        ResourceRegistry registry = registry(store);
        ObjectWriter writer = new ObjectWriter(store);
        OwnObjects own = new OwnObjects(writer, clock);
        Bootstrap bootstrap = new Bootstrap(registry, own);
        bootstrap.run();
        Optional<RootCertificates> roots = config.podAccess().isEmpty()
                ? Optional.empty()
                : Optional.of(parts.keep(new RootCertificates(
                        writer,
                        own,
                        registry.builtin("", "configmaps"),
                        Files.readString(config.podAccess().get().authority()))));
        Deleter deleter = new Deleter(writer, clock);
        QuotaStatus quotas = parts.keep(new QuotaStatus(writer));
        Collector collector = new Collector(registry, writer, deleter, clock, gone -> {});
        PodTargets targets = new PodTargets(
                store,
                address ->
                        config.podAccess().map(access -> access.isPod(address)).orElse(true));
        Admission.Webhooks reviews = new ValidatingPolicies(
                config.policies(),
                store,
                registry,
                new AdmissionWebhooks(store, registry, targets, config.exemptions()));
        Admission admission = admission(config, store, reviews, quotas).withSteps(steps);
        Watches watches = new Watches(store);
        store.subscribe(CustomTypes.RESOURCE, "", store.revision(), watches::definitionChanged);
        Rbac rbac = new Rbac(store);
        Authorizer authorizer = new NodeAuthorizer(store, rbac);
        Authorizer audited = audit.over(authorizer);
        ResourceService resources = new ResourceService(
                writer,
                validation(clock, config),
                admission,
                guard(new Escalation(rbac), new CreationRight(audited), new NodeRestriction(config.nodeLabels())),
                watches,
                deleter,
                registry.types().objectMeta(),
                clock);
        resources.afterCreate(object -> {
            switch (object.path("kind").asText()) {
                case "Namespace" -> {
                    bootstrap.defaultAccount(Meta.name(object));
                    roots.ifPresent(each -> each.publish(Meta.name(object)));
                }
                case "ResourceQuota" -> quotas.recount(Meta.namespace(object));
                default -> {}
            }
        });
        SecretKey tokenKey = TokenKey.loadOrCreate(config.dataDirectory().resolve("token.key"));
        ServiceAccountTokens tokens = new ServiceAccountTokens(tokenKey, store, clock);
        Binding binding = new Binding(writer, registry.builtin("", "pods"), clock);
        resources.register("pods/binding", binding);
        resources.register(
                "pods/eviction",
                new Eviction(
                        writer,
                        new DisruptionBudgets(writer, registry.builtin("policy", "poddisruptionbudgets"), clock),
                        resources::delete,
                        clock));
        PodProxy proxy = new PodProxy(targets);
        resources.register("pods/proxy", proxy);
        resources.register("services/proxy", proxy);
        registerTokens(resources, new TokenRequests(tokens, store, clock));
        KubeletConnector kubelets =
                new KubeletConnector(config.kubeletClientCertificate(), config.kubeletClientKey(), config.kubeletCa());
        registerKubelets(resources, store, kubelets);
        ResourceUsage usage = new ResourceUsage(store, kubelets, clock);
        Metrics metrics = parts.keep(new Metrics(figures(store, watches)));
        Api api = new Api(
                new Authentication(new ClientCertificates(config.clientCa(), clock), tokens),
                audited,
                registry,
                new Documents(new Discovery(registry), new OpenApi(registry), store::problems, metrics),
                resources,
                new Reviews(
                        tokens,
                        authorizer,
                        rbac,
                        Map.of(
                                "bindings",
                                        call -> {
                                            admission.review(call);
                                            binding.serve(call);
                                        },
                                "nodes.metrics.k8s.io", usage,
                                "pods.metrics.k8s.io", usage)),
                audit);
        HttpServer http = parts.keep(new HttpServer(
                ServerTls.context(config.certificate(), config.key()),
                api,
                address -> config.podAccess()
                        .filter(access -> access.isPod(address))
                        .isPresent()));
        metrics.add(http.figures());
        // Registered after the HTTP server, so that watches close cleanly before their connections do.
        parts.keep(watches);
        parts.keep(collector).start();
        parts.keep(new EventExpiry(writer, clock)).start();
        parts.keep(new EndpointController(writer, registry.builtin("discovery.k8s.io", "endpointslices"), clock))
                .start();
        parts.keep(new EndpointsMirror(writer, registry, clock));
        for (String address : config.listen()) {
            http.listen(address(address));
        }
        config.podAccess()
                .ifPresent(access -> parts.keep(new ApiEndpoints(
                        store,
                        own,
                        registry,
                        config.serviceAddresses(),
                        InetSocketAddress.createUnresolved(access.host(), http.port()))));
        return new ApiServer(parts, http, metrics);
    }

    /** Uses the metric names of kube-apiserver. */
    private static MeterBinder figures(ObjectStore store, Watches watches) {
        return meters -> {
            Gauge.builder("apiserver.storage.objects", store, ObjectStore::size)
                    .description("Objects that are stored")
                    .register(meters);
            Gauge.builder("apiserver.longrunning.requests", watches, Watches::running)
                    .description("Watches that are open")
                    .register(meters);
        };
    }

    /** Returns a registry that stays in sync with the stored CRDs. */
    private static ResourceRegistry registry(ObjectStore store) {
        ResourceRegistry registry = new ResourceRegistry();
        CustomTypes customTypes = new CustomTypes(registry);
        store.listAndSubscribe(
                CustomTypes.RESOURCE,
                "",
                present -> {
                    present.objects().forEach(each -> customTypes.present(each.tree()));
                    return true;
                },
                customTypes);
        return registry;
    }

    private static Guard guard(Escalation escalation, CreationRight creation, NodeRestriction nodes) {
        return (call, before, after) -> {
            if (before == null) {
                creation.check(call);
            }
            nodes.check(call, before, after);
            if (after != null) {
                escalation.check(call, before, after);
                ApiService.guard(call, after);
            }
        };
    }

    private static void registerTokens(ResourceService resources, TokenRequests requests) {
        resources.register(
                "serviceaccounts/token",
                call -> call.exchange()
                        .json(
                                201,
                                requests.answer(
                                        call.key(),
                                        Body.object(call.http()),
                                        call.user().node())));
    }

    /** Registers the subresources that kubelets serve. */
    private static void registerKubelets(ResourceService resources, ObjectStore store, KubeletConnector kubelets) {
        PodStreams streams = new PodStreams(store, kubelets);
        List.of("exec", "attach", "portforward").forEach(name -> resources.register("pods/" + name, streams));
        resources.register("pods/log", new PodLogs(store, kubelets));
        resources.register("nodes/proxy", new NodeProxy(store, kubelets));
    }

    private static Admission admission(
            ApiServerConfig config, ObjectStore store, Admission.Webhooks webhooks, QuotaStatus quotas) {
        LimitRanges limits = new LimitRanges(store);
        List<Admission.Mutation> mutations = new ArrayList<>(List.of(
                limits, new ServiceAccountAdmission(store), new PodPriority(store), new DefaultIngressClass(store)));
        config.podAccess().ifPresent(_ -> mutations.add(new TokenVolume(store)));
        List<Admission.Step> allocations = config.serviceAddresses()
                .map(range -> List.<Admission.Step>of(new ServiceAddresses(store, range), new NodePorts(store)))
                .orElse(List.of());
        return new Admission(
                store, mutations, allocations, webhooks, List.of(limits, new QuotaAdmission(store, quotas)));
    }

    private static Validation validation(InstantSource clock, ApiServerConfig config) {
        Map<String, KindRules> specialRules = Map.of(
                CustomTypes.RESOURCE,
                new DefinitionRules(clock),
                "resourcequotas",
                new QuotaRules(),
                "services",
                new ServiceRules(config.serviceAddresses().isPresent()));
        return new Validation(
                type -> type.isCustom()
                        ? new CustomRules(type)
                        : specialRules.getOrDefault(type.id(), BuiltinRules.of(type.id())),
                config.podCheck());
    }

    private static InetSocketAddress address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new IllegalArgumentException("listen: '" + text + "' is not host:port");
        }
        return new InetSocketAddress(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }
}
