// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.failover;

import java.io.IOException;
import net.statemesh.machine.FreePorts;

/** QEMU without StateMesh, with a local disk file and the user-mode network. */
record PlainQemu(Process process, GuestServer server) implements AutoCloseable {
    /** Boots the kernel and the seed of a running machine. */
    static PlainQemu like(MeasuredVm machine) throws IOException {
        int port = FreePorts.one();
        Process process = new ProcessBuilder("sh", "-ec", """
            rm -rf tiny seed disk; cp -r %1$s/opt/tiny %1$s/scratch/seed .; truncate -s 256M disk
            exec qemu-system-x86_64 -nodefaults -display none -serial null -machine q35,sata=off,accel=%2$s -cpu max -m 256 -device virtio-rng-pci \
              -kernel tiny/kernel -initrd tiny/initrd -append 'console=ttyS0 quiet no_timer_check cryptomgr.notests' \
              -nic user,model=virtio,restrict=on,hostfwd=tcp:127.0.0.1:%3$d-:80 \
              -drive file=disk,if=virtio,format=raw,cache=none -drive file=fat:seed,if=virtio,format=raw,readonly=on
            """.formatted(
                                "/proc/" + machine.qemu().pid() + "/root", machine.isEmulated() ? "tcg" : "kvm", port))
                .directory(machine.product().home().toFile())
                .inheritIO()
                .start();
        return new PlainQemu(process, new GuestServer(machine.product(), "http://127.0.0.1:" + port));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
