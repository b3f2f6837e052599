// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The algorithms of S3's {@code x-amz-checksum-*} headers. */
public enum ChecksumAlgorithm {
    CRC32(4, 0xEDB88320L),
    CRC32C(4, 0x82F63B78L),
    CRC64NVME(8, Crc64Nvme.POLYNOMIAL),
    SHA1(20, 0),
    SHA256(32, 0);

    private final int sizeBytes;
    private final long polynomial;
    private final String header = "x-amz-checksum-" + name().toLowerCase(Locale.ROOT);

    ChecksumAlgorithm(int sizeBytes, long polynomial) {
        this.sizeBytes = sizeBytes;
        this.polynomial = polynomial;
    }

    public static ChecksumAlgorithm parse(String name) {
        for (ChecksumAlgorithm algorithm : values()) {
            if (algorithm.name().equalsIgnoreCase(name)) {
                return algorithm;
            }
        }
        throw S3Error.NOT_IMPLEMENTED.with("The checksum algorithm '" + name + "' is not implemented. Use one of "
                + Arrays.toString(values()) + ".");
    }

    public String header() {
        return header;
    }

    public String element() {
        return "Checksum" + name();
    }

    public boolean isCrc() {
        return polynomial != 0;
    }

    /** Its digest is the checksum in big-endian byte order. */
    public MessageDigest start() {
        return switch (this) {
            case CRC32 -> new CrcDigest(this, new java.util.zip.CRC32());
            case CRC32C -> new CrcDigest(this, new java.util.zip.CRC32C());
            case CRC64NVME -> new CrcDigest(this, new Crc64Nvme());
            case SHA1 -> Hashes.digest("SHA-1");
            case SHA256 -> Hashes.digest("SHA-256");
        };
    }

    /**
     * Returns the CRC of two concatenated byte strings: first * x^(8 * secondLength) + second, modulo the polynomial.
     */
    byte[] concatenate(byte[] first, byte[] second, long secondLength) {
        long shifted = toLong(first);
        long power = one() >>> 8;
        for (long rest = secondLength; rest != 0; rest >>>= 1) {
            if ((rest & 1) != 0) {
                shifted = multiply(shifted, power);
            }
            power = multiply(power, power);
        }
        return toBytes(shifted ^ toLong(second));
    }

    /** In a reflected CRC, the highest bit is the coefficient of x^0. */
    private long one() {
        return 1L << (8 * sizeBytes - 1);
    }

    private long multiply(long a, long b) {
        long product = 0;
        long term = b;
        for (long bit = one(); bit != 0; bit >>>= 1) {
            product ^= (a & bit) == 0 ? 0 : term;
            term = (term >>> 1) ^ (-(term & 1) & polynomial);
        }
        return product;
    }

    private static long toLong(byte[] bytes) {
        return ByteBuffer.allocate(8).put(8 - bytes.length, bytes).getLong();
    }

    private byte[] toBytes(long crc) {
        return Arrays.copyOfRange(ByteBuffer.allocate(8).putLong(crc).array(), 8 - sizeBytes, 8);
    }

    private static final class CrcDigest extends MessageDigest {
        private final ChecksumAlgorithm algorithm;
        private final java.util.zip.Checksum crc;

        CrcDigest(ChecksumAlgorithm algorithm, java.util.zip.Checksum crc) {
            super(algorithm.name());
            this.algorithm = algorithm;
            this.crc = crc;
        }

        @Override
        protected void engineUpdate(byte input) {
            crc.update(input);
        }

        @Override
        protected void engineUpdate(byte[] input, int offset, int length) {
            crc.update(input, offset, length);
        }

        @Override
        protected byte[] engineDigest() {
            byte[] value = algorithm.toBytes(crc.getValue());
            crc.reset();
            return value;
        }

        @Override
        protected void engineReset() {
            crc.reset();
        }
    }
}
