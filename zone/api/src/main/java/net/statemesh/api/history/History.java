// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.history;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Locale;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/**
 * A size-limited record of the last 30 days of Events about one subject, such as an application, node or project, kept
 * after the Events expire. An application's History is in its project's namespace and outlives the application. Those
 * of nodes and projects are in the system namespace. The master writes them, except for audit trails.
 */
@Group(ApiGroup.GROUP)
@Version(ApiGroup.VERSION)
@Plural("histories")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public class History extends CustomResource<HistorySpec, Void> implements Namespaced {
    private static final long serialVersionUID = 1;

    /** Name of the History of a subject, for example {@code application.shop}. */
    public static String nameOf(String kind, String name) {
        return kind.toLowerCase(Locale.ROOT) + "." + name;
    }

    @Override
    protected @Nullable HistorySpec initSpec() {
        return null;
    }

    @Override
    protected @Nullable Void initStatus() {
        return null;
    }
}
