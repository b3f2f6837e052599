// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.cli.chain.RegistryAccount;
import net.statemesh.client.Amounts;
import net.statemesh.client.KeyFile;
import net.statemesh.contracts.Abi;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.launcher.control.ZoneAuthority;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.AtomicFile;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.Terms;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.validator.genesis.NetworkAccess;

/** The accounts with which a zone acts on a shared network: the delegate that admits nodes, and the settler of its pot. */
final class ZoneAccounts {
    /** At the network's lowest gas price, these pay for about 40,000 admissions, and for years of hourly roots. */
    private static final long DELEGATE_GAS = 5_000_000_000L;

    private static final long SETTLER_GAS = 50_000_000_000L;
    private static final long SETUP_GAS = 100_000_000;

    private final SharedNetwork network;
    private final ZoneFolder folder;
    private final String zone;
    private final Transactor owner;
    private final SigningKey delegate;
    private final Optional<BillingChoice.SharedChain> newPot;

    /** Checks the network and the owner's funds, and changes nothing. */
    ZoneAccounts(SharedNetwork network, ZoneFolder folder, String zone, Transactor owner, boolean opensPot) {
        this.network = network;
        this.folder = folder;
        this.zone = zone;
        this.owner = owner;
        delegate = readOrGenerate(ZoneAuthority.delegateKey(folder));
        newPot = opensPot ? Optional.of(planPot()) : Optional.empty();
        BigInteger needed = missingFunds().values().stream().reduce(wei(SETUP_GAS), BigInteger::add);
        BigInteger balance = owner.chain().balanceWei(owner.address());
        if (balance.compareTo(needed) < 0) {
            throw SharedNetwork.refused(
                    "The account " + owner.address() + " of --key has " + Amounts.text(balance)
                            + ", but the zone needs " + Amounts.text(needed) + " for gas.",
                    "send it " + Amounts.text(needed.subtract(balance)));
        }
    }

    private BillingChoice.SharedChain planPot() {
        NetworkAccess.Billing terms = terms();
        if (!owner.chain().hasCode(terms.stablecoin())) {
            throw SharedNetwork.refused(
                    "'" + network.file() + "' names the stablecoin " + terms.stablecoin()
                            + ", but the chain has no contract there.",
                    "use 'home.token' of the bridge's route file");
        }
        if (terms.arbiter().equals(owner.address())) {
            throw SharedNetwork.refused(
                    "The arbiter in '" + network.file()
                            + "' is the zone's owner, who would decide disputes against itself.",
                    "name an independent party: statemesh chain publish " + network.file() + " --arbiter ADDRESS");
        }
        Pot pot = new Pot(
                owner.chain().id(),
                PoolContract.addressFor(terms.stablecoin()),
                terms.stablecoin(),
                Abi.digest("(address,string)", owner.address(), zone));
        SigningKey settler = readOrGenerate(BillingRecord.settlerKey(folder));
        PaymentsContract existing = new PaymentsContract(owner.chain(), pot);
        if (existing.exists() && !existing.state().settler().equals(settler.address())) {
            throw SharedNetwork.refused(
                    "The zone " + zone + " already has a pot, whose settler is "
                            + existing.state().settler() + ".",
                    "choose another --name, restore the zone from its backup, or pass --billing-pot and --settler-key");
        }
        return new BillingChoice.SharedChain(pot, settler);
    }

    private NetworkAccess.Billing terms() {
        return Optional.ofNullable(network.access().billing())
                .orElseThrow(() -> SharedNetwork.refused(
                        "'" + network.file() + "' names no stablecoin, so the zone cannot be billed.",
                        "add --no-billing, or run: statemesh chain publish " + network.file()
                                + " --stablecoin ADDRESS --arbiter ADDRESS"));
    }

    /** Returns the billing options with the pot that {@link #open} opens. */
    BillingChoice withPot(BillingChoice given) {
        return new BillingChoice(
                given.enabled(),
                given.sponsorsProjects(),
                given.database(),
                given.sharedChain().or(() -> newPot),
                given.period());
    }

    /** Stores the keys before they get a role or money. Each step is left out if it is done, so an interrupted command resumes. */
    void open(RegistryAccount registry, ControlProgress progress) throws IOException {
        store(ZoneAuthority.delegateKey(folder), delegate);
        registry.delegate(zone, delegate.address());
        progress.done("delegate", delegate.address() + " admits the zone's nodes");
        if (newPot.isPresent()) {
            SigningKey settler = newPot.get().settler();
            NetworkAccess.Billing terms = terms();
            store(BillingRecord.settlerKey(folder), settler);
            PaymentsContract.open(
                    owner,
                    PoolContract.deploy(owner, terms.stablecoin()),
                    zone,
                    settler.address(),
                    0,
                    new Terms(terms.arbiter(), terms.disputeSeconds(), 0, terms.bondMicros()));
            progress.done("pot", settler.address() + " settles it, and " + terms.arbiter() + " decides disputes");
        }
        missingFunds().forEach((account, wei) -> {
            owner.send(Call.payment(account, wei));
            progress.done("gas", "sent " + Amounts.text(wei) + " to " + account);
        });
    }

    /** An account is filled up once it has spent half of its gas. */
    private Map<Address, BigInteger> missingFunds() {
        Map<Address, BigInteger> funds = new LinkedHashMap<>(Map.of(delegate.address(), wei(DELEGATE_GAS)));
        newPot.map(pot -> pot.settler().address())
                .or(() -> Optional.of(BillingRecord.settlerKey(folder))
                        .filter(Files::exists)
                        .map(KeyFile::address))
                .ifPresent(settler -> funds.put(settler, wei(SETTLER_GAS)));
        Map<Address, BigInteger> missing = new LinkedHashMap<>();
        funds.forEach((account, full) -> {
            BigInteger balance = owner.chain().balanceWei(account);
            if (balance.compareTo(full.shiftRight(1)) < 0) {
                missing.put(account, full.subtract(balance));
            }
        });
        return missing;
    }

    private BigInteger wei(long gas) {
        return network.description().rules().minBaseFee().toBigInteger().multiply(BigInteger.valueOf(gas));
    }

    private static SigningKey readOrGenerate(Path file) {
        return Files.exists(file) ? KeyFile.read(file) : KeyFile.generate();
    }

    private static void store(Path file, SigningKey key) throws IOException {
        if (Files.notExists(file)) {
            AtomicFile.makeFolder(Objects.requireNonNull(file.getParent()));
            KeyFile.create(file, key, Optional.empty());
        }
    }
}
