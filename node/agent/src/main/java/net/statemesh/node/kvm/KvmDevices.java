// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kvm;

import io.grpc.stub.StreamObserver;
import net.statemesh.node.kvm.wire.AllocateRequest;
import net.statemesh.node.kvm.wire.AllocateResponse;
import net.statemesh.node.kvm.wire.DeviceList;
import net.statemesh.node.kvm.wire.DevicePluginGrpc;
import net.statemesh.node.kvm.wire.Empty;
import net.statemesh.node.preflight.Kvm;

/** Responds to the kubelet's calls. Every unit stands for the same device. */
final class KvmDevices extends DevicePluginGrpc.DevicePluginImplBase {
    private final String hostDevice;

    KvmDevices(String hostDevice) {
        this.hostDevice = hostDevice;
    }

    @Override
    public void getDevicePluginOptions(Empty request, StreamObserver<Empty> responses) {
        responses.onNext(Empty.getDefaultInstance());
        responses.onCompleted();
    }

    /** The stream stays open, because the kubelet withdraws the devices when it ends. */
    @Override
    public void listAndWatch(Empty request, StreamObserver<DeviceList> responses) {
        DeviceList.Builder list = DeviceList.newBuilder();
        for (int unit = 0; unit < Kvm.UNITS; unit++) {
            list.addDevicesBuilder().setId("kvm-" + unit).setHealth("Healthy");
        }
        responses.onNext(list.build());
    }

    @Override
    public void allocate(AllocateRequest request, StreamObserver<AllocateResponse> responses) {
        AllocateResponse.Builder response = AllocateResponse.newBuilder();
        request.getContainersList()
                .forEach(_ -> response.addContainersBuilder()
                        .addDevicesBuilder()
                        .setContainerPath(Kvm.DEVICE)
                        .setHostPath(hostDevice)
                        .setPermissions("rw"));
        responses.onNext(response.build());
        responses.onCompleted();
    }
}
