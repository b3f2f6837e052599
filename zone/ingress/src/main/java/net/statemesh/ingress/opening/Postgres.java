// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.opening;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** The PostgreSQL messages that precede TLS (see "SSL Session Encryption" in its manual). */
public final class Postgres {
    public static final int REQUEST_BYTES = 8;
    /** Length 8, and the code 1234.5679. */
    public static final long TLS_REQUEST = 0x0000_0008_04d2_162fL;
    /** The request for GSSAPI encryption, which libpq sends first if it has a Kerberos ticket. */
    public static final long GSS_REQUEST = 0x0000_0008_04d2_1630L;

    public static final byte YES = 'S';
    public static final byte NO = 'N';

    private Postgres() {}

    /** Builds an error that psql displays, with the code for a rejected connection. */
    public static ByteBuf error(String sentence) {
        byte[] fields = ("SFATAL\0C08004\0M" + sentence + "\0\0").getBytes(StandardCharsets.US_ASCII);
        return Unpooled.buffer()
                .writeByte('E')
                .writeInt(Integer.BYTES + fields.length)
                .writeBytes(fields);
    }
}
