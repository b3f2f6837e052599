// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/**
 * The zone's refusal to delete a bucket, a file system, a database or a volume that is in use. A DELETE request with
 * {@code dryRun=All} gets the same refusal and changes nothing. The API client throws it with the code
 * {@link #REFUSED}, a sentence that names the users, and a next step.
 *
 * <p>The master records the users on the project's namespace, which members cannot change, and admission policies read
 * them there.
 */
public final class InUse {
    /** A workload uses the store, or the bucket holds backups or a file system. */
    public static final ErrorCode REFUSED = new ErrorCode("SM-POLICY-001", ErrorKind.USER);

    /**
     * A label of a namespace that has stores in use, and the annotation that lists them in lines such as
     * {@code bucket/photos: application/web, database/shop}.
     */
    public static final String KEY = ApiGroup.GROUP + "/stores-in-use";

    /** The kinds that the annotation can name as users. */
    public static final List<Kind> USERS = List.of(
            Kind.APPLICATION,
            Kind.VIRTUAL_MACHINE,
            Kind.DATABASE,
            Kind.FILE_SYSTEM,
            Kind.PERSISTENT_VOLUME_CLAIM,
            Kind.DEPLOYMENT,
            Kind.STATEFUL_SET,
            Kind.DAEMON_SET,
            Kind.CRON_JOB,
            Kind.JOB,
            Kind.POD);

    /** All annotations of an object can have 256 KiB together. This is enough for about 2,000 volumes. */
    static final int MAX_CHARS = 200_000;

    static final int MAX_USERS = 20;

    private InUse() {}

    /**
     * Returns the annotation's value for a project. If it would be too long, it omits the last volumes.
     *
     * @param withoutData stores that may be deleted although they are used, so that they can be created again
     */
    public static String describe(Dependents project, Set<Dependent> withoutData) {
        List<Use> uses = new ArrayList<>();
        uses.addAll(uses(project, Kind.BUCKET, project::ofBucket));
        uses.addAll(uses(project, Kind.DATABASE, project::ofDatabase));
        uses.addAll(uses(project, Kind.FILE_SYSTEM, project::ofFileSystem));
        project.byVolume()
                .forEach(
                        (claim, users) -> uses.add(new Use(new Dependent(Kind.PERSISTENT_VOLUME_CLAIM, claim), users)));
        Owners owners = new Owners(project);
        StringBuilder lines = new StringBuilder();
        for (Use use : uses) {
            String line = withoutData.contains(use.store()) ? "" : use.line(owners);
            if (lines.length() + line.length() > MAX_CHARS) {
                break;
            }
            lines.append(line);
        }
        return lines.toString();
    }

    /** Whether a pod mounts a claim or reads the Secret of a store. The others never appear in the annotation. */
    public static boolean concerns(JsonNode pod) {
        return References.claims(Kind.POD, pod).findAny().isPresent()
                || References.secrets(pod)
                        .anyMatch(secret -> BucketSecret.isName(secret)
                                || DatabaseSecret.databaseOf(secret).isPresent());
    }

    private static List<Use> uses(Dependents project, Kind kind, Function<String, List<Dependent>> users) {
        return project.all(kind).stream()
                .map(References::name)
                .sorted()
                .map(name -> new Use(new Dependent(kind, name), users.apply(name)))
                .toList();
    }

    private record Use(Dependent store, List<Dependent> users) {
        /** Returns an empty string if nothing but the store's own parts uses it. */
        String line(Owners owners) {
            List<Dependent> others = users.stream()
                    .flatMap(user -> owners.of(user).stream())
                    .filter(user -> !user.equals(store))
                    .distinct()
                    .toList();
            String end = others.size() > MAX_USERS ? ", and " + (others.size() - MAX_USERS) + " more\n" : "\n";
            return others.isEmpty()
                    ? ""
                    : others.stream()
                            .limit(MAX_USERS)
                            .map(Dependent::toString)
                            .collect(Collectors.joining(", ", store + ": ", end));
        }
    }
}
