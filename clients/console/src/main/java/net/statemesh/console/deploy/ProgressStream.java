// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;

/**
 * Sends the progress of a deploy or an operation as lines of JSON. The response begins with the first line, so an earlier error keeps
 * its HTTP status.
 */
public final class ProgressStream implements DeployListener {
    /** Shorter than the idle timeouts of the router and of common proxies. */
    private static final Duration ALIVE_INTERVAL = Duration.ofSeconds(15);

    private final Exchange exchange;
    private boolean hasBegun;
    private boolean hasEnded;

    private ProgressStream(Exchange exchange) {
        this.exchange = exchange;
    }

    /** The server interrupts the calling thread if the client disconnects. */
    public static void serve(Exchange exchange, Function<DeployListener, ObjectNode> work) {
        ProgressStream stream = new ProgressStream(exchange);
        Thread alive = Thread.ofVirtual().name("console-deploy-alive").start(stream::keepAlive);
        try {
            stream.end(line("result").set("result", work.apply(stream)));
        } catch (StateMeshException e) {
            stream.fail(e);
        } finally {
            stream.stop();
            alive.interrupt();
        }
    }

    @Override
    public void progress(String text) {
        send(line("progress").put("text", text));
    }

    @Override
    public void done(String text) {
        send(line("done").put("text", text));
    }

    @Override
    public void buildOutput(String text) {
        send(line("build").put("text", text));
    }

    private void keepAlive() {
        try {
            while (true) {
                Thread.sleep(ALIVE_INTERVAL);
                send(line("alive"));
            }
        } catch (InterruptedException _) {
            // The work has ended.
        }
    }

    private synchronized void fail(StateMeshException error) {
        if (!hasBegun) {
            stop();
            throw error;
        }
        end(line("error").set("error", ConsoleErrors.document(error)));
    }

    private synchronized void end(ObjectNode last) {
        send(last);
        if (!hasEnded) {
            exchange.end();
        }
        stop();
    }

    private synchronized void stop() {
        hasEnded = true;
    }

    private synchronized void send(ObjectNode line) {
        if (hasEnded) {
            return;
        }
        try {
            if (!hasBegun) {
                hasBegun = true;
                exchange.begin(200, "application/x-ndjson");
            }
            byte[] bytes = (line + "\n").getBytes(UTF_8);
            exchange.write(bytes, bytes.length);
        } catch (IOException _) {
            abort();
        } catch (InterruptedException _) {
            abort();
            Thread.currentThread().interrupt();
        }
    }

    private void abort() {
        stop();
        exchange.abort();
    }

    private static ObjectNode line(String type) {
        return Json.object().put("type", type);
    }
}
