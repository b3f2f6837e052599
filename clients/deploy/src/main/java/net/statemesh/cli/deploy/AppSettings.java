// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.cli.application.Credentials;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a deploy changes. A null or empty value keeps what the application has. Nothing is validated here;
 * {@code Deployment} validates the resulting spec.
 *
 * @param port where the application listens; it gets a public URL
 * @param protocol of that port, which decides how its readiness is probed
 * @param replicas also turns autoscaling off
 * @param secretEnv variables that are stored in a Secret; {@code env} and {@code unsetEnv} take precedence
 * @param edits further changes, applied last and in this order
 */
public record AppSettings(
        @Nullable Integer port,
        Entrypoint.@Nullable Protocol protocol,
        @Nullable Integer replicas,
        @Nullable String cpu,
        @Nullable String memory,
        Map<String, String> env,
        Map<String, String> secretEnv,
        List<String> unsetEnv,
        List<String> pullSecrets,
        List<SpecEdit> edits) {
    public static Builder builder() {
        return new Builder();
    }

    /** The value that these settings give to a variable. */
    Optional<String> variable(String name) {
        return Optional.ofNullable(env.getOrDefault(name, secretEnv.get(name)));
    }

    public AppSettings plusPullSecrets(List<String> more) {
        return new AppSettings(
                port,
                protocol,
                replicas,
                cpu,
                memory,
                env,
                secretEnv,
                unsetEnv,
                Stream.concat(pullSecrets.stream(), more.stream()).toList(),
                edits);
    }

    AppSettings withPort(int other) {
        return new AppSettings(other, protocol, replicas, cpu, memory, env, secretEnv, unsetEnv, pullSecrets, edits);
    }

    /** Omits the variables, which can be secret. */
    @Override
    public String toString() {
        return "AppSettings[port=" + port + ", replicas=" + replicas + "]";
    }

    public static final class Builder {
        private @Nullable Integer port;
        private Entrypoint.@Nullable Protocol protocol;
        private @Nullable Integer replicas;
        private @Nullable String cpu;
        private @Nullable String memory;
        private Map<String, String> env = Map.of();
        private Map<String, String> secretEnv = Map.of();
        private List<String> unsetEnv = List.of();
        private List<String> pullSecrets = List.of();
        private final List<SpecEdit> edits = new ArrayList<>();

        private Builder() {}

        public Builder port(@Nullable Integer value) {
            port = value;
            return this;
        }

        public Builder protocol(Entrypoint.@Nullable Protocol value) {
            protocol = value;
            return this;
        }

        public Builder replicas(@Nullable Integer value) {
            replicas = value;
            return this;
        }

        public Builder cpu(@Nullable String value) {
            cpu = value;
            return this;
        }

        public Builder memory(@Nullable String value) {
            memory = value;
            return this;
        }

        public Builder env(Map<String, String> value) {
            env = value;
            return this;
        }

        public Builder secretEnv(Map<String, String> value) {
            secretEnv = value;
            return this;
        }

        public Builder unsetEnv(List<String> value) {
            unsetEnv = value;
            return this;
        }

        public Builder pullSecrets(List<String> value) {
            pullSecrets = value;
            return this;
        }

        public Builder edit(SpecEdit edit) {
            edits.add(edit);
            return this;
        }

        /** Variables that look like credentials become secret ones. */
        public AppSettings build() {
            Map<String, String> credentials = Credentials.among(env);
            Map<String, String> plain = new LinkedHashMap<>(env);
            plain.keySet().removeAll(credentials.keySet());
            Map<String, String> secret = new LinkedHashMap<>(secretEnv);
            secret.putAll(credentials);
            List<String> unset = unsetEnv.stream()
                    .filter(name -> !credentials.containsKey(name))
                    .toList();
            return new AppSettings(
                    port, protocol, replicas, cpu, memory, plain, secret, unset, pullSecrets, List.copyOf(edits));
        }
    }
}
