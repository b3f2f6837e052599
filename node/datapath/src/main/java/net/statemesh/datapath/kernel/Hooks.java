// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.FileTree;

/**
 * Attaches or replaces programs on interfaces. It prefers TCX (Linux 6.6), which other software's tc rules cannot
 * disturb and which stays attached while it is pinned. Earlier kernels use the {@code clsact} qdisc.
 */
final class Hooks {
    private static final int INGRESS = 1;
    private static final int EGRESS = 2;
    private static final int TCX_INGRESS = 46;
    private static final int TCX_EGRESS = 47;
    private static final int HOOK_BYTES = 24;
    private static final int OPTIONS_BYTES = 32;
    private static final int REPLACE = 1;
    private static final int EXISTS = -17;
    private static final int INFO_BYTES = 64;
    /** The offset of the interface index, which is 0 once the interface is deleted. */
    private static final int INFO_LINK = 16;

    private final Path files;
    private final Pins pins;
    private final MethodHandle createHook;
    private final MethodHandle destroyHook;
    private final MethodHandle attach;
    private final MethodHandle createLink;
    private final MethodHandle getInfo;

    /** Pins hooks in {@code files}, a folder on a BPF file system. */
    Hooks(Libbpf libbpf, Path files) {
        this.files = files;
        pins = new Pins(libbpf);
        createHook = libbpf.code("bpf_tc_hook_create", ADDRESS);
        destroyHook = libbpf.code("bpf_tc_hook_destroy", ADDRESS);
        attach = libbpf.code("bpf_tc_attach", ADDRESS, ADDRESS);
        createLink = libbpf.code("bpf_link_create", JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS);
        getInfo = libbpf.code("bpf_obj_get_info_by_fd", JAVA_INT, ADDRESS, ADDRESS);
    }

    void attach(int link, int fromPod, int toPod) {
        if (attachTcx(link, TCX_INGRESS, fromPod) && attachTcx(link, TCX_EGRESS, toPod)) {
            removeClsact(link);
        } else {
            attachClsact(link, fromPod, toPod);
        }
    }

    void attachClsact(int link, int fromPod, int toPod) {
        putClsact(link, INGRESS, fromPod);
        putClsact(link, EGRESS, toPod);
    }

    /** Removes the pins of deleted interfaces. */
    void forgetGone() {
        try {
            for (Path file : FileTree.entries(files)) {
                if (!isOnLink(file)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new KernelException("the pins of deleted interfaces cannot be removed", e);
        }
    }

    private boolean isOnLink(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            int hook = pins.open(file);
            MemorySegment info = arena.allocate(INFO_BYTES, Long.BYTES);
            MemorySegment length = arena.allocateFrom(JAVA_INT, INFO_BYTES);
            int code = Libbpf.call(getInfo, hook, info, length);
            pins.close(hook);
            return code != 0 || info.get(JAVA_INT, INFO_LINK) != 0;
        }
    }

    /** Returns false if the kernel does not support TCX. */
    private boolean attachTcx(int link, int where, int program) {
        Path file = files.resolve(link + (where == TCX_INGRESS ? "-from-pod" : "-to-pod"));
        if (pins.replaceProgram(file, program)) {
            return true;
        }
        try {
            Files.deleteIfExists(file);
            int made = Libbpf.call(createLink, program, link, where, MemorySegment.NULL);
            if (made < 0) {
                return false;
            }
            Files.createDirectories(files);
            pins.keep(made, file);
            return true;
        } catch (IOException e) {
            throw new KernelException("the eBPF programs on interface " + link + " cannot be kept in " + files, e);
        }
    }

    private void putClsact(int link, int where, int program) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment hook = Libbpf.struct(arena, HOOK_BYTES, link, where);
            int created = Libbpf.call(createHook, hook);
            int code = created == 0 || created == EXISTS
                    ? Libbpf.call(attach, hook, Libbpf.struct(arena, OPTIONS_BYTES, program, REPLACE, 0, 1, 1))
                    : created;
            if (code != 0) {
                throw new KernelException(
                        "the eBPF program cannot be attached to interface " + link + ": error " + -code);
            }
        }
    }

    /** Removes the qdisc that an earlier version may have left. */
    private void removeClsact(int link) {
        try (Arena arena = Arena.ofConfined()) {
            Libbpf.call(destroyHook, Libbpf.struct(arena, HOOK_BYTES, link, INGRESS | EGRESS));
        }
    }
}
