// SPDX-License-Identifier: Apache-2.0
package net.statemesh.csi;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.util.function.Consumer;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.IdentityGrpc;
import net.statemesh.csi.v1.Plugins;
import net.statemesh.csi.v1.RegistrationGrpc;

/** The services with which a driver introduces itself to a kubelet. */
public final class DriverServices {
    private DriverServices() {}

    public static BindableService identity(String driver) {
        return new IdentityGrpc.IdentityImplBase() {
            @Override
            public void getPluginInfo(Csi.Nothing request, StreamObserver<Csi.PluginInfo> response) {
                respond(
                        response,
                        Csi.PluginInfo.newBuilder()
                                .setName(driver)
                                .setVendorVersion("1")
                                .build());
            }

            @Override
            public void getPluginCapabilities(Csi.Nothing request, StreamObserver<Csi.Nothing> response) {
                respond(response, Csi.Nothing.getDefaultInstance());
            }

            @Override
            public void probe(Csi.Nothing request, StreamObserver<Csi.Nothing> response) {
                respond(response, Csi.Nothing.getDefaultInstance());
            }
        };
    }

    public static BindableService registration(String driver, Consumer<Plugins.RegistrationStatus> onStatus) {
        return new RegistrationGrpc.RegistrationImplBase() {
            @Override
            public void getInfo(Csi.Nothing request, StreamObserver<Plugins.Plugin> response) {
                respond(
                        response,
                        Plugins.Plugin.newBuilder()
                                .setType("CSIPlugin")
                                .setName(driver)
                                .addSupportedVersions("1.0.0")
                                .build());
            }

            @Override
            public void notifyRegistrationStatus(
                    Plugins.RegistrationStatus status, StreamObserver<Csi.Nothing> response) {
                onStatus.accept(status);
                respond(response, Csi.Nothing.getDefaultInstance());
            }
        };
    }

    public static <T> void respond(StreamObserver<T> response, T value) {
        response.onNext(value);
        response.onCompleted();
    }
}
