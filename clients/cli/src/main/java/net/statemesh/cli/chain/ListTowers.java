// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.Amounts;
import net.statemesh.client.TowerRegistry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code towers} lists the Time Towers of a zone. */
@Command(mixinStandardHelpOptions = true)
public final class ListTowers implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Listing<TowerView> LISTING = new Listing<>(
            List.of(
                    Column.of("NODE", TowerView::node),
                    Column.of("HEIGHT", view -> Long.toString(view.tower().height())),
                    Column.of("PROOFS", TowerView::growth),
                    Column.of("STATE", TowerView::state),
                    Column.of("REWARDED", view -> view.whyUnrewarded().isEmpty() ? "yes" : "no"),
                    Column.wide("OPERATOR", view -> view.tower().operator().toString()),
                    Column.wide(
                            "EARNED",
                            view -> Amounts.text(view.tower().earnedWei().toBigInteger())),
                    Column.of(
                            "WHY",
                            view -> view.standing().why()
                                    + view.whyUnrewarded()
                                            .map(why -> "; " + why)
                                            .orElse(""))),
            TowerView::node,
            TowerView::document);

    private final Session session;

    @Option(
            names = {"-w", "--watch"},
            description = "Print the list again whenever it changes, until interrupted.")
    private boolean watch;

    @Mixin
    private final TowerOptions options = new TowerOptions();

    @Mixin
    private final OutputOption output = new OutputOption();

    private int drawnLines;

    public ListTowers(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        TowerOptions.Place place = options.place(session);
        TowerRegistry registry = new TowerRegistry(place.rpc());
        List<TowerView> towers = TowerView.in(place.zone(), place.read(registry));
        show(place.zone(), towers);
        if (watch) {
            follow(place.zone(), registry, towers);
        }
        return 0;
    }

    /**
     * Polls until the output closes. It continues while the chain is unavailable, because users watch for outages too.
     */
    private void follow(String zone, TowerRegistry registry, List<TowerView> first) throws InterruptedException {
        Optional<List<ObjectNode>> shown = Optional.of(documents(first));
        while (!session.environment().out().checkError()) {
            Thread.sleep(POLL_INTERVAL);
            try {
                List<TowerView> towers = TowerView.in(zone, registry.now());
                Optional<List<ObjectNode>> now = Optional.of(documents(towers));
                if (!now.equals(shown)) {
                    show(zone, towers);
                }
                shown = now;
            } catch (StateMeshException e) {
                if (shown.isPresent()) {
                    session.console().progress(e.sentence() + " Still watching.");
                }
                shown = Optional.empty();
                drawnLines = 0;
            }
        }
    }

    private static List<ObjectNode> documents(List<TowerView> towers) {
        return towers.stream().map(TowerView::document).toList();
    }

    private void show(String zone, List<TowerView> towers) {
        Console console = session.console();
        boolean isTable = !towers.isEmpty() && (output.format() == Format.TABLE || output.format() == Format.WIDE);
        if (isTable && watch && console.isLive() && session.environment().outIsTerminal()) {
            List<String> lines = new ArrayList<>(List.of(heading(towers.getFirst())));
            lines.addAll(LISTING.table(towers, output.format() == Format.WIDE));
            console.redraw(drawnLines, lines);
            drawnLines = lines.size();
            return;
        }
        if (isTable) {
            console.progress(heading(towers.getFirst()));
        }
        LISTING.print(towers, output.format(), console, TowerView.noneIn(zone));
    }

    private static String heading(TowerView any) {
        return "Zone " + any.tower().zone() + " · epoch " + any.chain().epoch() + " ends in "
                + any.until(any.chain().epochEnd()) + " · "
                + any.zone().election().elected() + " of " + any.zone().rules().maxNodes() + " nodes elected";
    }
}
