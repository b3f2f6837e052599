// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;

/** An object of a project that uses another one. It prints as kubectl names it, such as {@code application/web}. */
public record Dependent(Kind kind, String name) {
    private static final int MAX_NAMED = 5;

    /** The kinds of objects that {@link Dependents} reads. */
    public enum Kind {
        APPLICATION(ApiGroup.API_VERSION),
        DEPLOYMENT("apps/v1"),
        STATEFUL_SET("apps/v1"),
        DAEMON_SET("apps/v1"),
        CRON_JOB("batch/v1"),
        JOB("batch/v1"),
        POD("v1"),
        VIRTUAL_MACHINE(ApiGroup.API_VERSION),
        FILE_SYSTEM(ApiGroup.API_VERSION),
        BUCKET(ApiGroup.API_VERSION),
        PERSISTENT_VOLUME_CLAIM("v1"),
        VOLUME(ApiGroup.API_VERSION),
        SECRET("v1"),
        DATABASE(ApiGroup.API_VERSION);

        private final String apiVersion;

        Kind(String apiVersion) {
            this.apiVersion = apiVersion;
        }

        public String apiVersion() {
            return apiVersion;
        }

        /** Returns the value of an object's {@code kind}, such as {@code StatefulSet}. */
        public String typeName() {
            return Stream.of(name().split("_"))
                    .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining());
        }

        public String word() {
            return name().replace("_", "").toLowerCase(Locale.ROOT);
        }

        /** Returns the API path of a project's objects. The name must be safe in a URL. */
        public String path(String project) {
            return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion + "/namespaces/" + project + "/"
                    + word() + "s";
        }
    }

    /** Names the first few for a message, and counts the others. */
    public static String summary(List<Dependent> all) {
        return all.stream().limit(MAX_NAMED).map(Dependent::toString).collect(Collectors.joining(", "))
                + (all.size() > MAX_NAMED ? " and " + (all.size() - MAX_NAMED) + " more" : "");
    }

    @Override
    public String toString() {
        return kind.word() + "/" + name;
    }
}
