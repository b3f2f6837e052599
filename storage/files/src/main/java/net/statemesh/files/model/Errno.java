// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

/** The Linux error numbers that the file system returns. */
public enum Errno {
    EPERM(1),
    ENOENT(2),
    EINTR(4),
    EIO(5),
    E2BIG(7),
    EBADF(9),
    EAGAIN(11),
    EEXIST(17),
    ENOTDIR(20),
    EISDIR(21),
    EINVAL(22),
    ENFILE(23),
    EFBIG(27),
    ENOSPC(28),
    EROFS(30),
    EMLINK(31),
    ERANGE(34),
    ENAMETOOLONG(36),
    ENOLCK(37),
    ENOSYS(38),
    ENOTEMPTY(39),
    ENODATA(61),
    EOPNOTSUPP(95),
    ENOBUFS(105),
    ESTALE(116),
    EDQUOT(122);

    private final int number;

    Errno(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** Returns an ordinary outcome of a system call, which is not logged. */
    public ErrnoException exception() {
        return new ErrnoException(this, "");
    }

    /** Returns a failure whose cause an operator needs to see. */
    public ErrnoException because(String cause) {
        return new ErrnoException(this, cause);
    }
}
