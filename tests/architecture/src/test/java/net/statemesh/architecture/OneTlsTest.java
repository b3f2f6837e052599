// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import java.lang.foreign.Linker;
import java.security.KeyStore;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;

/** TLS contexts and the definitions of FUSE have one implementation, in the module {@code machine}. */
class OneTlsTest {
    private static final Set<String> CONTEXT_BUILDERS = Set.of(

            // The load generator shares no code with the product that it measures.
            "net.statemesh.load.SteadyRequests");

    /** The first pins the zone key. The second checks the peer's name after the CA. */
    private static final Set<String> PEER_CHECKS =
            Set.of("net.statemesh.mesh.distribution.ZoneTls$Pinned", "net.statemesh.storage.wire.Credentials$1");

    /** Netty's contexts are a different type, which its own builders create. */
    @Test
    void contextsAndKeyStoresAreCreatedByTls() {
        nobodyBut(CONTEXT_BUILDERS)
                .callMethodWhere(target(name("getInstance"))
                        .and(target(owner(belongToAnyOf(
                                SSLContext.class,
                                KeyStore.class,
                                KeyManagerFactory.class,
                                TrustManagerFactory.class)))))
                .check(Rooms.CLASSES);
    }

    @Test
    void keyAndTrustManagersComeFromTls() {
        nobodyBut(PEER_CHECKS)
                .beAssignableTo(TrustManager.class)
                .orShould()
                .beAssignableTo(KeyManager.class)
                .check(Rooms.CLASSES);
    }

    @Test
    void storageLinksFunctionsWithCLibrary() {
        noClasses()
                .that()
                .resideInAnyPackage("net.statemesh.storage..", "net.statemesh.files..")
                .should()
                .callMethod(Linker.class, "nativeLinker")
                .check(Rooms.CLASSES);
    }

    /** The compiler inlines constants, so this rule looks for the names that every FUSE server needs. */
    @Test
    void opcodesAreDefinedByFuse() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .resideOutsideOfPackage("net.statemesh.machine")
                .should()
                .haveNameMatching("(FUSE_)?(GETATTR|BATCH_FORGET)")
                .check(Rooms.CLASSES);
    }

    private static ClassesShould nobodyBut(Set<String> exceptions) {
        return noClasses()
                .that()
                .resideOutsideOfPackage("net.statemesh.machine")
                .and(DescribedPredicate.describe(
                        "are not " + exceptions, (JavaClass type) -> !exceptions.contains(type.getName())))
                .should();
    }
}
