// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.auth;

import net.statemesh.objects.declaration.Declaration;
import org.jspecify.annotations.Nullable;

/**
 * The authenticated sender of a request.
 *
 * @param key Null for an anonymous request.
 * @param chunks Verifies the chunks of a streamed body. Only a signature in the Authorization header has it.
 */
public record Caller(
        Declaration.@Nullable Key key, @Nullable ChunkSignatures chunks) {
    public static final Caller ANONYMOUS = new Caller(null, null);
}
