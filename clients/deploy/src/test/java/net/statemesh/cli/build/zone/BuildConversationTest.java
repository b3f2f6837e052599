// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.build.BuildSettings;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.protocol.BuildChannel;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.build.protocol.Frame;
import net.statemesh.cli.operation.DeployListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pod runs a customer's code on an operator's machine, so the client must not believe what it says. */
class BuildConversationTest {
    private static final String DIGEST = "@sha256:" + "0".repeat(64);

    private final ByteArrayOutputStream toPod = new ByteArrayOutputStream();
    private final List<String> lines = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            repository:shop/web:pull,push      | shop/web true
            repository:shop/api:pull,push      | shop/api false
            repository:statemesh-builder:push  | statemesh-builder false
            repository:shopping/web:pull       | ''
            repository:shop/../bank/web:pull   | ''
            registry:catalog:*                 | ''
            """)
    void podMayPushOnlyItsOwnImageAndPullOnlyItsProjects(String scope, String token) throws IOException {
        converse(Frame.text(Frame.Type.TOKEN, scope), result("registry:5000/shop/web" + DIGEST));

        try (BuildChannel pod = channel(toPod.toByteArray(), OutputStream.nullOutputStream())) {
            assertThat(pod.receive().type()).isEqualTo(Frame.Type.ORDER);
            assertThat(pod.receive().text()).isEqualTo(token);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"registry:5000/bank/web" + "@sha256:00", "registry:5000/shop/web:latest", "elsewhere/shop/web"})
    void resultMustBeADigestInTheApplicationsRepository(String image) {
        assertThatThrownBy(() -> converse(result(image.endsWith("web") ? image + DIGEST : image)))
                .hasMessageContaining("outside of shop/web");
    }

    @Test
    void outputCannotSteerTheTerminal() throws IOException {
        converse(Frame.text(Frame.Type.OUTPUT, "\033[2Jgone\n"), result("registry:5000/shop/web" + DIGEST));

        assertThat(lines).containsExactly("    ?[2Jgone?");
    }

    @Test
    void endOfTheStreamIsNoResult() {
        assertThatThrownBy(() -> converse(Frame.text(Frame.Type.DONE, "image"))).isInstanceOf(IOException.class);
    }

    private void converse(Frame... fromPod) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (BuildChannel pod = channel(new byte[0], bytes)) {
            for (Frame frame : fromPod) {
                pod.send(frame);
            }
        }
        BuildOrder order = new BuildOrder(
                BuildOrder.VERSION,
                "shop",
                "web",
                BuildSettings.DEFAULT,
                null,
                "web",
                null,
                0,
                true,
                "registry:5000",
                "registry:5000",
                null);
        DeployListener listener = new DeployListener() {
            @Override
            public void progress(String line) {
                lines.add(line);
            }

            @Override
            public void done(String line) {}
        };
        try (BuildChannel client = channel(bytes.toByteArray(), toPod)) {
            new BuildConversation(client, order, (repository, push) -> repository + " " + push, listener)
                    .run(null, () -> {});
        }
    }

    private static BuildChannel channel(byte[] input, OutputStream output) {
        return new BuildChannel(new ByteArrayInputStream(input), output, () -> {});
    }

    private static Frame result(String image) {
        return Frame.json(Frame.Type.RESULT, new BuiltImage(image, List.of(), List.of(), null));
    }
}
