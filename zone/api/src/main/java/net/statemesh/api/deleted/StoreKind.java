// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.deleted;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.CustomResource;
import java.util.stream.Stream;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.files.FileSystem;

/** The kinds of resources that leave a {@link DeletedStore}. */
public enum StoreKind {
    @JsonProperty("Bucket")
    BUCKET(Bucket.class, "bucket"),
    @JsonProperty("FileSystem")
    FILE_SYSTEM(FileSystem.class, "file system"),
    @JsonProperty("Database")
    DATABASE(Database.class, "database");

    private final Class<? extends CustomResource<?, ?>> type;
    private final String noun;

    StoreKind(Class<? extends CustomResource<?, ?>> type, String noun) {
        this.type = type;
        this.noun = noun;
    }

    public static StoreKind of(HasMetadata store) {
        return Stream.of(values())
                .filter(kind -> kind.type.isInstance(store))
                .findFirst()
                .orElseThrow();
    }

    public Class<? extends CustomResource<?, ?>> type() {
        return type;
    }

    /** Returns the kind as sentences name it. */
    public String noun() {
        return noun;
    }

    /** Returns the kind as names and commands have it, such as {@code filesystem}. */
    public String word() {
        return HasMetadata.getSingular(type);
    }
}
