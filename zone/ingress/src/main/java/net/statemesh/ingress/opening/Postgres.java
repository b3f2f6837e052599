// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.opening;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/** What PostgreSQL's clients say before TLS (its manual, "SSL Session Encryption"). */
public final class Postgres {
    public static final int REQUEST_BYTES = 8;
    /** Length 8, and the code 1234.5679. */
    public static final long TLS_REQUEST = 0x0000_0008_04d2_162fL;
    /** The same for Kerberos, which libpq asks for first where it has a ticket. */
    public static final long GSS_REQUEST = 0x0000_0008_04d2_1630L;

    public static final byte YES = 'S';
    public static final byte NO = 'N';

    private Postgres() {}

    /** A message that psql shows, with the code for a connection that is rejected. */
    public static ByteBuf error(String sentence) {
        byte[] fields = ("SFATAL\0C08004\0M" + sentence + "\0\0").getBytes(StandardCharsets.US_ASCII);
        return Unpooled.buffer()
                .writeByte('E')
                .writeInt(Integer.BYTES + fields.length)
                .writeBytes(fields);
    }
}
