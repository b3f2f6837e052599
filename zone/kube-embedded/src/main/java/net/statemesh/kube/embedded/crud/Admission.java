// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.crd.Scale;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.request.ResourceCall;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import net.statemesh.kube.embedded.view.Versions;
import org.jspecify.annotations.Nullable;

/**
 * The admission chain of a write, in Kubernetes' order: built-in mutations, mutating webhooks, allocations, validation,
 * validating webhooks, and bounds such as quotas. Built-in mutations run only on creation. Deletions and subresources
 * other than status and scale pass through only the webhooks.
 */
public final class Admission {

    private final ObjectStore store;
    private final List<Mutation> mutations;
    private final List<Step> allocations;
    private final Webhooks webhooks;
    private final List<Step> bounds;

    /**
     * Modifies or rejects a new object, which has defaults but is not validated yet. It must be thread-safe and
     * idempotent, because it runs again after webhooks change the object.
     */
    @FunctionalInterface
    public interface Mutation {
        void mutate(ResourceCall call, ObjectNode tree);
    }

    /**
     * Modifies or rejects a new object. The step calls {@code rest} once to finish the write, so it can hold a lock or
     * reservation meanwhile, and must let its exceptions pass. Steps run concurrently, also for dry runs, and again
     * when a write is retried.
     */
    @FunctionalInterface
    public interface Step {
        ObjectNode admit(ResourceCall call, ObjectNode tree, Supplier<ObjectNode> rest);

        /** Skips updates by default. {@code before} is null on creation. */
        default ObjectNode admit(
                ResourceCall call, @Nullable ObjectNode before, ObjectNode tree, Supplier<ObjectNode> rest) {
            return before == null ? admit(call, tree, rest) : rest.get();
        }
    }

    /** A step that also handles updates. */
    public interface WriteStep extends Step {
        @Override
        ObjectNode admit(ResourceCall call, @Nullable ObjectNode before, ObjectNode tree, Supplier<ObjectNode> rest);

        @Override
        default ObjectNode admit(ResourceCall call, ObjectNode tree, Supplier<ObjectNode> rest) {
            return admit(call, null, tree, rest);
        }
    }

    /** The admission webhooks. Calls block, and reject a request by throwing. */
    public interface Webhooks {

        /**
         * Returns the mutated object, or empty if it is unchanged.
         *
         * @param decode checks a webhook's result and applies defaults
         * @param complete reruns the built-in mutations on the result
         */
        Optional<ObjectNode> mutate(Proposal proposal, Consumer<ObjectNode> decode, Consumer<ObjectNode> complete);

        void validate(Proposal proposal);

        default Versions versions() {
            return Versions.RENAMING;
        }
    }

    private static final class NoWebhooks implements Webhooks {
        @Override
        public Optional<ObjectNode> mutate(
                Proposal proposal, Consumer<ObjectNode> decode, Consumer<ObjectNode> complete) {
            return Optional.empty();
        }

        @Override
        public void validate(Proposal proposal) {}
    }

    /** Creates a chain without webhooks, whose steps run after validation. */
    public Admission(ObjectStore store, List<Step> steps) {
        this(store, List.of(), List.of(), new NoWebhooks(), steps);
    }

    public Admission(
            ObjectStore store, List<Mutation> mutations, List<Step> allocations, Webhooks webhooks, List<Step> bounds) {
        this.store = store;
        this.mutations = List.copyOf(mutations);
        this.allocations = List.copyOf(allocations);
        this.webhooks = webhooks;
        this.bounds = List.copyOf(bounds);
    }

    /** Returns a copy with more steps after the allocations. */
    public Admission withSteps(List<Step> more) {
        return new Admission(
                store,
                mutations,
                Stream.concat(allocations.stream(), more.stream()).toList(),
                webhooks,
                bounds);
    }

    /** Runs the webhooks for a subresource that is not part of its object, such as exec. */
    public void review(ResourceCall call) {
        Proposal.ofSubresource(call).ifPresent(this::review);
    }

    /** Runs the webhooks and ignores their mutations. */
    void review(Proposal proposal) {
        webhooks.mutate(proposal, _ -> {}, _ -> {});
        webhooks.validate(proposal);
    }

    /** Returns the mutated form of a new object. It may modify {@code tree}. */
    ObjectNode mutateNew(ResourceCall call, ObjectNode tree, Consumer<ObjectNode> decode) {
        requireActiveNamespace(call, tree);
        Consumer<ObjectNode> complete = object -> mutations.forEach(each -> each.mutate(call, object));
        complete.accept(tree);
        return webhooks.mutate(Proposal.write(call, null, tree), decode, complete)
                .orElse(tree);
    }

    /** Returns the mutated form of an update, or empty if no webhook changes it. */
    Optional<ObjectNode> mutateChange(
            ResourceCall call, ObjectNode before, ObjectNode next, Consumer<ObjectNode> decode) {
        Proposal proposal = proposal(call, before, next);
        return isScale(call)
                ? webhooks.mutate(proposal, _ -> {}, _ -> {})
                        .map(scale -> Scale.apply(call.type(), next.deepCopy(), scale))
                : webhooks.mutate(proposal, decode, _ -> {});
    }

    Versions versions() {
        return webhooks.versions();
    }

    /**
     * Runs the chain from the allocations on, and returns the result of {@code write}.
     *
     * @param track updates the managedFields of {@code tree}
     * @param write receives {@code tree} in its storage version
     */
    ObjectNode admit(
            ResourceCall call,
            @Nullable ObjectNode before,
            ObjectNode tree,
            Runnable validate,
            Runnable track,
            UnaryOperator<ObjectNode> write) {
        return run(allocations, call, before, tree, () -> {
            validate.run();
            webhooks.validate(proposal(call, before, tree));
            track.run();
            ObjectNode stored = versions().stored(call, tree);
            if (before == null) {
                requireActiveNamespace(call, tree); // Check again, because webhooks can be slow.
            }
            return run(bounds, call, before, tree, () -> write.apply(stored));
        });
    }

    private static Proposal proposal(ResourceCall call, @Nullable ObjectNode before, ObjectNode tree) {
        return before != null && isScale(call)
                ? Proposal.write(call, Scale.of(call.type(), before), Scale.of(call.type(), tree))
                : Proposal.write(call, before, tree);
    }

    private static boolean isScale(ResourceCall call) {
        return call.path().subresource().equals("scale");
    }

    private static ObjectNode run(
            List<Step> steps,
            ResourceCall call,
            @Nullable ObjectNode before,
            ObjectNode tree,
            Supplier<ObjectNode> last) {
        return steps.isEmpty()
                ? last.get()
                : steps.getFirst()
                        .admit(call, before, tree, () -> run(steps.subList(1, steps.size()), call, before, tree, last));
    }

    private void requireActiveNamespace(ResourceCall call, ObjectNode tree) {
        if (!call.type().namespaced()) {
            return;
        }
        String name = Meta.namespace(tree);
        StoredObject namespace = store.get(new ObjectKey("namespaces", "", name));
        if (namespace == null) {
            throw ApiException.notFound("", "namespaces", name);
        }
        if (Meta.deleting(namespace.tree())) {
            ApiException refusal = ApiException.forbidden(
                    call.type().group(),
                    call.type().plural(),
                    Meta.name(tree),
                    "unable to create new content in namespace " + name + " because it is being terminated");
            refusal.details()
                    .putArray("causes")
                    .addObject()
                    .put("reason", "NamespaceTerminating")
                    .put("message", "namespace " + name + " is being terminated")
                    .put("field", "metadata.namespace");
            throw refusal;
        }
    }
}
