// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.deleted;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import net.statemesh.api.application.Absent;

/** What is to happen to a deleted store. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record DeletedStoreSpec(
        @JsonPropertyDescription(
                "If true, the store returns under its name. If the zone refuses, it resets this field and gives the reason in status.message.")
        Boolean restore,

        @JsonPropertyDescription("If true, the data is erased now, instead of at status.eraseAt.")
        Boolean purge) {
    public static final DeletedStoreSpec KEEP = new DeletedStoreSpec(false, false);

    public DeletedStoreSpec {
        restore = Absent.or(restore, false);
        purge = Absent.or(purge, false);
    }
}
