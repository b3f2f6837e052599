// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.database;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;

/** The name and the entries of a database's connection Secret, and the entries of the Secrets for its backups. */
public final class DatabaseSecret {
    public static final String DATABASE_URL = "DATABASE_URL";
    public static final String REDIS_URL = "REDIS_URL";
    public static final String HOST = "HOST";
    public static final String PORT = "PORT";
    public static final String USER = "USER";
    public static final String PASSWORD = "PASSWORD";

    /** The name of the SQL database. Redis does not have this entry. */
    public static final String DATABASE = "DATABASE";

    /** The URL for clients outside the zone. It exists only while public access is in force. */
    public static final String PUBLIC_URL = "PUBLIC_URL";

    /** An optional entry of the Secret for a customer's bucket, with the PEM certificates that verify its endpoint. */
    public static final String CA_BUNDLE = "ca.crt";

    /** An entry of an archive's Secret, and of the Secret that {@code spec.restore.bucket} names. */
    public static final String PASSPHRASE = "passphrase";

    /** This constant and the next name the entries of the Secret for a customer's bucket. */
    public static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID";

    public static final String SECRET_KEY = "AWS_SECRET_ACCESS_KEY";

    /** The entry of {@link DatabaseNames#serverSecret} that has the logins, as JSON. */
    public static final String STATE = "state.json";

    private static final String PREFIX = "database.";

    private DatabaseSecret() {}

    /** Returns the name of the connection Secret. */
    public static String name(String database) {
        return PREFIX + database;
    }

    /** Returns the database whose connection Secret has this name. */
    public static Optional<String> databaseOf(String secret) {
        return Optional.of(secret)
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .filter(name -> Hostnames.isDnsLabel(name) && name.length() <= DatabaseNames.MAX_LENGTH);
    }

    /** Returns the databases from whose connection Secrets an application takes variables or files. */
    public static List<String> usedBy(ApplicationSpec spec) {
        return Stream.concat(
                        Stream.concat(spec.initContainers().stream(), spec.containers().stream())
                                .flatMap(container -> container.env().stream())
                                .flatMap(variable -> Stream.ofNullable(variable.secret())),
                        spec.secrets().stream().map(Mounts.Secret::secret))
                .flatMap(key -> databaseOf(key.name()).stream())
                .distinct()
                .toList();
    }
}
