// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.login;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import net.statemesh.api.access.LoginErrors;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.SignedText;
import net.statemesh.client.Submission;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Json;
import net.statemesh.console.zone.ZoneAccess;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.AddressChecksum;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;

/** Signs a user in with the signature of a key (EIP-191) or of a contract wallet on the zone's chain (EIP-1271). */
final class WalletSignIn {
    /** A zone without a chain names Ethereum's main network. */
    private static final long DEFAULT_CHAIN_ID = 1;

    /** The selector of {@code isValidSignature(bytes32,bytes)}, which is also its result for a valid signature. */
    private static final String IS_VALID_SIGNATURE = "0x1626ba7e";

    private static final String VALID = IS_VALID_SIGNATURE + "0".repeat(56);
    private static final String MAX_GAS = "0xf4240";
    private static final Pattern SIGNATURE = Pattern.compile("0x\\p{XDigit}{0,8192}");

    private final ZoneAccess zone;
    private final SingleUse singleUse;
    private final InstantSource clock;
    private final Nonces nonces;

    /** By URL. A chain's ID never changes, so once it is known, keys can sign in while the chain is down. */
    private final Map<String, Long> chainIds = new ConcurrentHashMap<>();

    WalletSignIn(ZoneAccess zone, SingleUse singleUse, InstantSource clock) {
        this.zone = zone;
        this.singleUse = singleUse;
        this.clock = clock;
        this.nonces = new Nonces(zone);
    }

    ObjectNode challenge(String address) {
        if (!UserNames.isWallet(address)) {
            throw ConsoleErrors.invalid("address", "0x and 40 hexadecimal digits");
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Instant expires = now.plus(SingleUse.LIFETIME);
        String nonce = nonces.issue(expires);
        return Json.object()
                .put(
                        "message",
                        SiweMessage.text(
                                URI.create(zone.origin()), AddressChecksum.of(address), chainId(), nonce, now, expires))
                .put("nonce", nonce)
                .put("chainId", chainId());
    }

    /** Returns the message if its wallet has signed it. The caller must {@link #useUp} its nonce. */
    SiweMessage verify(String text, String signature) {
        SiweMessage message = SiweMessage.parse(text);
        if (!SIGNATURE.matcher(signature).matches() || signature.length() % 2 != 0) {
            throw ConsoleErrors.invalid("signature", "0x and at most 4,096 bytes in hexadecimal");
        }
        Instant now = clock.instant();
        message.problem(URI.create(zone.origin()), chainId(), now).ifPresent(problem -> {
            throw refused(problem);
        });
        if (!nonces.isValid(message.nonce(), now)) {
            throw refused("its nonce has expired, or is not from this console");
        }
        Address wallet = Address.ofHex(UserNames.canonical(message.address()));
        if (!SignedText.signer(text, signature).equals(Optional.of(wallet))
                && !contractAccepts(wallet, text, signature)) {
            throw refused("the signature is not that of " + message.address());
        }
        return message;
    }

    void useUp(SiweMessage message) {
        if (!singleUse.useUp(message.nonce())) {
            throw refused("it was used before");
        }
    }

    /**
     * The code is checked first, because a precompile that returns its input would otherwise accept every signature.
     */
    private boolean contractAccepts(Address wallet, String text, String signature) {
        return chain().filter(node -> node.call("eth_getCode", wallet.toString(), "latest")
                                .asText()
                                .length()
                        > "0x".length())
                .map(node -> {
                    String arguments = HexFormat.of()
                            .formatHex(Abi.encode("(bytes32,bytes)", SignedText.digest(text), Bytes.ofHex(signature)));
                    Bytes input = Bytes.ofHex(IS_VALID_SIGNATURE + arguments);
                    ObjectNode call = Submission.message(Address.ZERO, Optional.of(wallet), BigInteger.ZERO, input)
                            .put("gas", MAX_GAS);
                    return node.exchange("eth_call", call, "latest")
                            .path("result")
                            .asText()
                            .equals(VALID);
                })
                .orElse(false);
    }

    private long chainId() {
        return chain().map(node -> {
                    // computeIfAbsent would make all requests queue behind a chain that hangs.
                    if (!chainIds.containsKey(node.url())) {
                        chainIds.put(node.url(), node.number("eth_chainId").longValue());
                    }
                    return chainIds.get(node.url());
                })
                .orElse(DEFAULT_CHAIN_ID);
    }

    private Optional<ChainClient> chain() {
        return zone.chainUrl().map(ChainClient::new);
    }

    private static StateMeshException refused(String problem) {
        return LoginErrors.error(
                LoginErrors.REFUSED, "The sign-in message was not accepted: " + problem + ".", "sign in again");
    }
}
