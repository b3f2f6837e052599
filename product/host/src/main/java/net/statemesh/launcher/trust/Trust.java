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
 * Whether browsers and programs trust a zone's names: its public authority in the stores of the person who asks, and with root in that
 * of the machine.
 */
public final class Trust {
    private static final RequiredPackage NSS_TOOLS =
            new RequiredPackage("libnss3-tools", List.of(NssStore.TOOL), List.of());

    private final Authority authority;
    private final Browsers browsers;
    private final String searchPath;
    private final boolean root = Preflight.isRoot();

    /** Trust in the authority of a certificate's file. */
    public Trust(Path certificate, Environment environment) {
        this.authority = Authority.read(certificate);
        this.browsers = new Browsers(
                environment.home(), Person.behindRoot(environment.variables()).orElse(null));
        this.searchPath = environment.variables().getOrDefault("PATH", "");
    }

    /** Adds it wherever it is missing. A place that refuses keeps no other from being changed. */
    public TrustResult add() throws IOException {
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
        return result(tools, true, refused);
    }

    /** Takes it out of wherever it is. */
    public TrustResult remove() throws IOException {
        return result(hasTools(), false, List.of());
    }

    private boolean hasTools() {
        return NSS_TOOLS.missing(searchPath).isEmpty();
    }

    private TrustResult result(boolean tools, boolean wanted, List<Place> refused) throws IOException {
        List<TrustStore> stores = new ArrayList<>();
        Optional<TrustStore> system = SystemStore.find();
        if (root) {
            system.ifPresent(stores::add);
        }
        if (tools) {
            stores.addAll(browsers.stores());
        }
        List<Place> places = new ArrayList<>(refused);
        for (TrustStore store : stores) {
            places.add(change(store, wanted));
        }
        boolean left = !root && system.isPresent() && system.get().holds(authority) != wanted;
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
