// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.launcher.person.Person;
import net.statemesh.launcher.preflight.RequiredPackage;
import org.jspecify.annotations.Nullable;

/** The databases of one person's browsers, wherever distributions, snaps and flatpaks have them. */
final class Browsers {
    private static final String DATABASE = "cert9.db";
    private static final String ANY = "*";
    private static final String SHARED = ".pki/nssdb";
    /** Chromium reads the first of the first two that is there. */
    private static final List<String> CHROMIUM = List.of(
            SHARED,
            ".local/share/pki/nssdb",
            "snap/*/current/.pki/nssdb",
            "snap/*/current/.local/share/pki/nssdb",
            ".var/app/*/.pki/nssdb",
            ".var/app/*/data/pki/nssdb");
    /** One for each profile. */
    private static final List<String> FIREFOX = List.of(
            ".mozilla/firefox/*",
            ".config/mozilla/firefox/*",
            "snap/firefox/common/.mozilla/firefox/*",
            "snap/firefox/common/.config/mozilla/firefox/*",
            ".var/app/org.mozilla.firefox/.mozilla/firefox/*",
            ".var/app/org.mozilla.firefox/config/mozilla/firefox/*");

    private static final List<String> PROGRAMS = List.of(
            "chromium",
            "chromium-browser",
            "google-chrome",
            "microsoft-edge",
            "brave-browser",
            "vivaldi",
            "opera",
            "firefox",
            "firefox-esr");

    private final Path home;
    private final @Nullable Person owner;

    /** @param owner of the home folder, where root works for him */
    Browsers(Path home, @Nullable Person owner) {
        this.home = home;
        this.owner = owner;
    }

    /** Whether there is one on this machine; servers have none. */
    boolean areHere(String searchPath) throws IOException {
        return !stores().isEmpty()
                || PROGRAMS.stream().anyMatch(program -> RequiredPackage.isOnPath(program, searchPath));
    }

    List<NssStore> stores() throws IOException {
        List<NssStore> stores = new ArrayList<>(stores("Chrome, Chromium, Edge", CHROMIUM));
        stores.addAll(stores("Firefox", FIREFOX));
        return stores;
    }

    /** Chromium makes its database when it starts first: then it finds this one. */
    void prepare() throws IOException {
        if (stores("", CHROMIUM.subList(0, 2)).isEmpty()) {
            new NssStore("", home.resolve(SHARED), owner).create();
        }
    }

    private List<NssStore> stores(String readers, List<String> patterns) throws IOException {
        List<NssStore> stores = new ArrayList<>();
        for (String pattern : patterns) {
            for (Path place : matching(pattern)) {
                if (Files.exists(place.resolve(DATABASE))) {
                    stores.add(new NssStore(readers, place, owner));
                }
            }
        }
        return stores;
    }

    private List<Path> matching(String pattern) throws IOException {
        List<Path> found = List.of(home);
        for (Path name : Path.of(pattern)) {
            List<Path> next = new ArrayList<>();
            for (Path folder : found) {
                if (!name.toString().equals(ANY)) {
                    next.add(folder.resolve(name));
                } else if (Files.isDirectory(folder)) {
                    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
                        entries.forEach(next::add);
                    }
                }
            }
            found = next;
        }
        return found;
    }
}
