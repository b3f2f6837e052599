// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Environment;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.preflight.Packages;
import net.statemesh.launcher.preflight.Preflight;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.trust.TrustResult.Place;
import net.statemesh.launcher.trust.TrustResult.State;

/**
 * Adds a zone's public CA to the user's browsers, which enforce its name constraint. The system store gets it only on
 * request, because distributions copy that store into Java's, and Java ignores the constraints of a trusted CA.
 */
public final class Trust {
    private static final RequiredPackage NSS_TOOLS =
            new RequiredPackage("libnss3-tools", List.of(NssStore.TOOL), List.of());

    private final Authority authority;
    private final Browsers browsers;
    private final String searchPath;
    private final Optional<TrustStore> system;
    private final boolean root;

    /** Trust in the authority of a certificate's file. */
    public Trust(Path certificate, Environment environment) {
        this(certificate, environment, SystemStore.find(), Preflight.isRoot());
    }

    Trust(Path certificate, Environment environment, Optional<TrustStore> system, boolean root) {
        this.system = system;
        this.root = root;
        this.authority = Authority.read(certificate);
        this.browsers = new Browsers(
                environment.home(), Person.behindRoot(environment.variables()).orElse(null));
        this.searchPath = environment.variables().getOrDefault("PATH", "");
    }

    /**
     * Adds it wherever it is missing. A place that refuses keeps no other from being changed.
     *
     * @param inSystem whether the system store should have it; otherwise it is removed from there
     */
    public TrustResult add(boolean inSystem) throws IOException {
        List<Place> refused = new ArrayList<>();
        if (!hasTools() && root && browsers.areHere(searchPath)) {
            try {
                new Packages(searchPath).install(List.of(NSS_TOOLS));
            } catch (StateMeshException e) {
                refused.add(new Place("browsers", NSS_TOOLS.name(), State.FAILED, e.sentence()));
            }
        }
        boolean tools = hasTools();
        if (tools) {
            browsers.prepare();
        }
        return result(tools, true, inSystem, refused);
    }

    /** Takes it out of wherever it is. */
    public TrustResult remove() throws IOException {
        return result(hasTools(), false, false, List.of());
    }

    private boolean hasTools() {
        return NSS_TOOLS.missing(searchPath).isEmpty();
    }

    private TrustResult result(boolean tools, boolean inBrowsers, boolean inSystem, List<Place> refused)
            throws IOException {
        List<Place> places = new ArrayList<>(refused);
        boolean differs = system.isPresent() && system.get().holds(authority) != inSystem;
        if (root && (differs || inSystem == inBrowsers)) {
            system.ifPresent(store -> places.add(change(store, inSystem)));
        }
        if (tools) {
            browsers.stores().forEach(store -> places.add(change(store, inBrowsers)));
        }
        boolean left = !root && differs;
        return new TrustResult(authority.domains(), places, left, tools ? "" : NSS_TOOLS.name());
    }

    private Place change(TrustStore store, boolean wanted) {
        String place = store.place().toString();
        try {
            if (store.holds(authority) == wanted) {
                return new Place(store.readers(), place, State.UNCHANGED, "");
            }
            if (wanted) {
                store.add(authority);
            } else {
                store.remove(authority);
            }
            return new Place(store.readers(), place, wanted ? State.ADDED : State.REMOVED, "");
        } catch (IOException e) {
            return new Place(store.readers(), place, State.FAILED, String.valueOf(e.getMessage()));
        } catch (StateMeshException e) {
            return new Place(store.readers(), place, State.FAILED, String.join(" ", e.evidence()));
        }
    }
}
