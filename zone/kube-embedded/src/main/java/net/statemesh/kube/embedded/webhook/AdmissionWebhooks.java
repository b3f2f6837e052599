// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.crud.Admission;
import net.statemesh.kube.embedded.crud.Proposal;
import net.statemesh.kube.embedded.proxy.PodTargets;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.kube.embedded.view.Versions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the admission webhooks: mutating ones in sequence, ordered by configuration name, and validating ones in
 * parallel.
 */
public final class AdmissionWebhooks implements Admission.Webhooks {

    private static final Logger LOG = LoggerFactory.getLogger(AdmissionWebhooks.class);

    private final ObjectStore store;
    private final ResourceRegistry registry;
    private final Exemptions exemptions;
    private final WebhookClient client;
    private final Versions versions;

    private record WebhookCall(Review review, CompletableFuture<byte[]> answer) {}

    public AdmissionWebhooks(ObjectStore store, ResourceRegistry registry, PodTargets targets, Exemptions exemptions) {
        this.store = store;
        this.registry = registry;
        this.exemptions = exemptions;
        this.client = new WebhookClient(targets);
        this.versions = new ConversionWebhooks(client);
    }

    @Override
    public Versions versions() {
        return versions;
    }

    @Override
    public Optional<ObjectNode> mutate(Proposal first, Consumer<ObjectNode> decode, Consumer<ObjectNode> complete) {
        Proposal proposal = first;
        Map<Hook, ObjectNode> leftBy = new LinkedHashMap<>();
        for (Hook hook : hooks("mutating", first)) {
            Optional<Review> review = review(hook, proposal);
            if (review.isPresent()) {
                proposal = mutated(review.get(), decode);
                leftBy.put(hook, proposal.subject());
            }
        }
        if (leftBy.isEmpty() || proposal.equals(first)) {
            return Optional.empty();
        }
        proposal = completed(proposal, complete);
        for (Map.Entry<Hook, ObjectNode> left : leftBy.entrySet()) {
            if (left.getKey().needsReinvocation() && !left.getValue().equals(proposal.subject())) {
                proposal = review(left.getKey(), proposal)
                        .map(review -> mutated(review, decode))
                        .orElse(proposal);
            }
        }
        return Optional.of(completed(proposal, complete).subject());
    }

    @Override
    public void validate(Proposal proposal) {
        if (proposal.call().type().group().equals(Hook.GROUP) && proposal.after() != null) {
            proposal.after()
                    .path("webhooks")
                    .valueStream()
                    .filter(hook -> !hook.path("matchConditions").isEmpty())
                    .forEach(
                            hook -> proposal.call()
                                    .exchange()
                                    .warn(
                                            "webhooks[" + hook.path("name").asText()
                                                    + "].matchConditions are not evaluated here: the webhook is called for every request that its rules and selectors match"));
        }
        List<Review> reviews = hooks("validating", proposal).stream()
                .flatMap(hook -> review(hook, proposal).stream())
                .toList();
        if (!reviews.isEmpty()) {
            callWebhooks(proposal.call(), reviews).forEach(this::allowed);
        }
    }

    private Proposal mutated(Review review, Consumer<ObjectNode> decode) {
        return allowed(callWebhooks(review.proposal().call(), List.of(review)).getFirst())
                .flatMap(response -> review.patched(
                        response, each -> versions.asked(review.proposal().call(), each), decode))
                .map(review.proposal()::with)
                .orElse(review.proposal());
    }

    private static Proposal completed(Proposal proposal, Consumer<ObjectNode> complete) {
        ObjectNode object = proposal.subject().deepCopy();
        complete.accept(object);
        return proposal.with(object);
    }

    /** Blocks until every webhook has responded or failed. */
    private List<WebhookCall> callWebhooks(ResourceCall call, List<Review> reviews) {
        return call.exchange().waitAside(call.http(), () -> {
            List<WebhookCall> all = reviews.stream()
                    .map(review -> new WebhookCall(
                            review,
                            client.post(
                                    review.hook().spec().path("clientConfig"),
                                    review.hook().timeoutSeconds(),
                                    review.question(),
                                    call.exchange().channel().eventLoop())))
                    .toList();
            all.forEach(asked -> asked.answer().handle((_, _) -> true).join());
            return all;
        });
    }

    /** Returns the response, or empty for an ignored failure. Throws if the request is rejected. */
    private Optional<JsonNode> allowed(WebhookCall asked) {
        Review review = asked.review();
        try {
            JsonNode response = review.response(asked.answer().join());
            Review.warnings(response).forEach(review.proposal().call().exchange()::warn);
            review.requireAllowed(response);
            return Optional.of(response);
        } catch (IOException | CompletionException e) {
            Hook hook = review.hook();
            String failure = "failed calling webhook \"" + hook.name() + "\": "
                    + WebhookClient.failure(hook.spec().path("clientConfig"), hook.timeoutSeconds(), e);
            if (!hook.mayFail()) {
                throw ApiException.internal(
                        failure + "; fix the webhook, or delete its configuration \"" + hook.configuration() + "\"");
            }
            LOG.warn("{}; ignored because of its failurePolicy", failure);
            return Optional.empty();
        }
    }

    private List<Hook> hooks(String kind, Proposal proposal) {
        return exemptions.cover(proposal.call())
                ? List.of()
                : store.list(kind + "webhookconfigurations." + Hook.GROUP, "").objects().stream()
                        .flatMap(configuration -> configuration
                                .tree()
                                .path("webhooks")
                                .valueStream()
                                .map(spec -> new Hook(configuration.key().name(), spec)))
                        .toList();
    }

    private Optional<Review> review(Hook hook, Proposal proposal) {
        ResourceType type = proposal.call().type();
        List<String> served = type.isCustom()
                ? registry.all().stream()
                        .filter(each -> each.id().equals(type.id()))
                        .map(ResourceType::version)
                        .toList()
                : List.of();
        return hook.version(proposal, served)
                .filter(_ -> hook.selects(proposal, namespace(proposal)))
                .map(version -> new Review(
                        hook,
                        proposal,
                        shown(proposal, version),
                        version,
                        UUID.randomUUID().toString()));
    }

    private Proposal shown(Proposal proposal, String version) {
        ResourceCall call = proposal.call();
        String apiVersion = call.type().group() + "/" + version;
        ObjectNode before = proposal.before();
        ObjectNode after = proposal.after();
        return new Proposal(
                call,
                proposal.operation(),
                before == null ? null : versions.in(call, apiVersion, before),
                after == null ? null : versions.in(call, apiVersion, after),
                proposal.dryRun());
    }

    private Optional<JsonNode> namespace(Proposal proposal) {
        if (proposal.call().type().id().equals("namespaces")) {
            return Optional.of(proposal.subject());
        }
        return Optional.ofNullable(store.get(
                        new ObjectKey("namespaces", "", proposal.call().namespace())))
                .map(StoredObject::head);
    }
}
