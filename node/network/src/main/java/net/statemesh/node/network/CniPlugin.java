// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/**
 * The CNI plugin (specification 0.4.0) that containerd runs for each pod. It forwards the request to {@link PodLinks},
 * and fails ADD if that is not running. It is written in Perl, which every Debian and Ubuntu has, because a JVM would
 * start more slowly than the pod. It uses Perl's built-in socket calls, because loading IO::Socket would take most of
 * its time.
 */
final class CniPlugin {
    static final String NAME = "statemesh";
    /** containerd calls a plugin with this name to bring up each pod's loopback interface. */
    static final String LOOPBACK = "loopback";

    private static final String PROGRAM = """
            #!/usr/bin/perl
            # SPDX-License-Identifier: Apache-2.0
            # Forwards the request to this node's agent and prints its response.
            use strict;

            my ($AF_UNIX, $SOCK_STREAM, $SHUT_WR) = (1, 1, 1);
            my $path = 'SOCKET';
            $SIG{PIPE} = 'IGNORE';
            local $/;
            my $network = <STDIN> // '';
            my $agent;
            if (socket($agent, $AF_UNIX, $SOCK_STREAM, 0) && connect($agent, pack('S Z108', $AF_UNIX, $path))) {
                select($agent);
                $| = 1;
                select(STDOUT);
                print $agent map({ "$_=$ENV{$_}\\n" } grep { /^CNI_/ } keys %ENV), "\\n", $network;
                shutdown($agent, $SHUT_WR);
                my ($code, $answer) = split(/\\n/, <$agent> // '', 2);
                if (defined $answer) {
                    print $answer;
                    exit $code;
                }
            }
            # The veth is deleted with the pod's namespace, and the agent frees the address when it restarts.
            exit 0 if ($ENV{CNI_COMMAND} // '') eq 'DEL';
            print qq({"cniVersion": "0.4.0", "code": 11, "msg": "the node's agent does not respond at $path"}\\n);
            exit 1;
            """;

    private CniPlugin() {}

    static Map<String, byte[]> files(Path socket) {
        byte[] program =
                PROGRAM.replace("SOCKET", socket.toString().replace("'", "\\'")).getBytes(StandardCharsets.UTF_8);
        return Map.of(NAME, program, LOOPBACK, program);
    }
}
