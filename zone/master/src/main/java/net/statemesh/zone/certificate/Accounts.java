// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.certificate;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.validation.RuleValidation;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;
import org.shredzone.acme4j.toolbox.JoseUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The zone's ACME account with each CA. The account key is in a Secret that routers cannot read. */
final class Accounts {
    private static final Logger LOG = LoggerFactory.getLogger(Accounts.class);
    private static final String SECRET = "acme-account";
    /** The administrator's Secret that maps a CA's host to the key ID and HMAC key of an external account. */
    private static final String BINDINGS = "acme-bindings";

    private static final Pattern BINDING = Pattern.compile("([!-~]+)\\s+((?:[-+/\\w]{4}){8,}+(?:[-+/\\w]{2,3})?)=*");
    private static final String KEYS = "keys";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final KubernetesClient client;
    private final Map<String, Known> accounts = new ConcurrentHashMap<>();
    private final Map<String, HttpClient> clientsByRoots = new HashMap<>();
    private @Nullable KeyPair keys;

    private record Known(URL location, String contact) {}

    Accounts(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Creates the account if necessary. By configuring a CA's URL, the administrator has agreed to its terms of
     * service.
     */
    Login login(String directory, EdgeSettings edge) throws AcmeException, IOException {
        HttpClient http = http(edge.acmeRoots());
        Session session = new Session(URI.create(directory), new GenericAcmeProvider() {
            @Override
            public HttpClient createHttpClient(NetworkSettings settings) {
                return http;
            }
        });
        String contact = edge.acmeContact();
        Known known = accounts.get(directory);
        if (known != null && known.contact().equals(contact)) {
            return session.login(known.location(), keys());
        }
        AccountBuilder builder = bound(session).agreeToTermsOfService().useKeyPair(keys());
        Login login = (contact.isEmpty() ? builder : builder.addEmail(contact)).createLogin(session);
        if (!contact.isEmpty()) {
            updateContact(login.getAccount(), URI.create("mailto:" + contact));
        }
        accounts.put(directory, new Known(login.getAccountLocation(), contact));
        return login;
    }

    /** A CA ignores the contact in a request for an account that already exists (RFC 8555, 7.3.1). */
    private static void updateContact(Account account, URI contact) {
        if (account.getContacts().equals(List.of(contact))) {
            return;
        }
        Account.EditableAccount changed = account.modify();
        changed.getContacts().clear();
        try {
            changed.addContact(contact).commit();
        } catch (AcmeException e) {
            LOG.warn("event=acme-contact-not-updated account={} cause=\"{}\"", account.getLocation(), e.getMessage());
        }
    }

    /**
     * External account binding (RFC 8555, 7.3.4). Some CAs accept a binding without requiring one, so a configured one
     * is always sent.
     */
    private AccountBuilder bound(Session session) throws AcmeException {
        String host = session.getServerUri().getHost();
        String entry = CertificateSecrets.text(bindings(), host).strip();
        if (entry.isEmpty() && !session.getMetadata().isExternalAccountRequired()) {
            return new AccountBuilder();
        }
        Matcher binding = BINDING.matcher(entry);
        if (!binding.matches()) {
            throw new AcmeException((entry.isEmpty()
                            ? "the CA requires an external account binding"
                            : "the external account binding is malformed")
                    + ". The Secret " + SystemNames.NAMESPACE + "/" + BINDINGS + " must have the entry " + host
                    + " with the key ID, a space, and the HMAC key in Base64");
        }
        return new AccountBuilder()
                .withKeyIdentifier(
                        binding.group(1), binding.group(2).replace('+', '-').replace('/', '_'));
    }

    /** Changes whenever the bindings do. */
    String bindingsVersion() {
        Secret bindings = bindings();
        return bindings == null ? "" : bindings.getMetadata().getResourceVersion();
    }

    private @Nullable Secret bindings() {
        return client.secrets()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(BINDINGS)
                .get();
    }

    /** Looks the account up again on the next login, because the CA may have lost it. */
    void doubt(String directory) {
        accounts.remove(directory);
    }

    /** Returns the key thumbprint, which follows the token in an HTTP-01 response. */
    String thumbprint() throws IOException {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(keys().getPublic()));
    }

    private synchronized KeyPair keys() throws IOException {
        if (keys == null) {
            Secret secret = client.secrets()
                    .inNamespace(SystemNames.NAMESPACE)
                    .withName(SECRET)
                    .get();
            if (secret == null) {
                secret = client.resource(new SecretBuilder()
                                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, SECRET))
                                .addToStringData(KEYS, KeyText.fresh())
                                .build())
                        .create();
            }
            keys = KeyText.read(CertificateSecrets.text(secret, KEYS));
        }
        return keys;
    }

    private synchronized HttpClient http(String roots) {
        HttpClient known = clientsByRoots.get(roots);
        if (known == null) {
            HttpClient.Builder builder =
                    HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).followRedirects(HttpClient.Redirect.NORMAL);
            known = (roots.isEmpty() ? builder : builder.sslContext(trusting(roots))).build();
            clientsByRoots.put(roots, known);
        }
        return known;
    }

    private static SSLContext trusting(String roots) {
        return Tls.context("TLS", null, Tls.trust(RuleValidation.authorities(roots)));
    }
}
