// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines;

/** Files in the runner's image. Programs and firmware have the same paths as in Debian and Ubuntu. */
public final class ImagePaths {
    public static final String QEMU = "/usr/bin/qemu-system-x86_64";
    public static final String QEMU_IMG = "/usr/bin/qemu-img";
    public static final String UEFI_CODE = "/usr/share/OVMF/OVMF_CODE_4M.fd";
    public static final String UEFI_VARIABLES = "/usr/share/OVMF/OVMF_VARS_4M.fd";

    /** Holds the files {@code kernel} and {@code initrd} of the tiny guest. */
    public static final String TINY = "/opt/tiny";

    private ImagePaths() {}
}
