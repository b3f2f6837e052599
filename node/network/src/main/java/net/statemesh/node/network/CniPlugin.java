// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/**
 * The program that containerd starts for each pod (CNI specification 0.4.0). It forwards the request to {@link PodLinks}, and fails ADD
 * if that is not running. In Perl, since every Debian and Ubuntu has it: a JVM would take longer than the pod.
 */
final class CniPlugin {
    static final String NAME = "statemesh";
    /** containerd brings up the loopback link of each pod by a plugin of that name. */
    static final String LOOPBACK = "loopback";

    private static final String PROGRAM = """
            #!/usr/bin/perl
            # SPDX-License-Identifier: Apache-2.0
            # Asks the agent of this node, and answers what it answers.
            use strict;
            use warnings;
            use IO::Socket::UNIX;

            my $path = 'SOCKET';
            $SIG{PIPE} = 'IGNORE';
            local $/;
            my $network = <STDIN> // '';
            my $agent = IO::Socket::UNIX->new(Peer => $path);
            if ($agent) {
                print $agent map({ "$_=$ENV{$_}\\n" } grep { /^CNI_/ } keys %ENV), "\\n", $network;
                $agent->flush;
                shutdown($agent, 1);
                my ($code, $answer) = split(/\\n/, <$agent> // '', 2);
                if (defined $answer) {
                    print $answer;
                    exit $code;
                }
            }
            # the link goes with the pod's network, and the agent frees the address when it is back
            exit 0 if ($ENV{CNI_COMMAND} // '') eq 'DEL';
            print qq({"cniVersion": "0.4.0", "code": 11, "msg": "the node's agent does not respond at $path"}\\n);
            exit 1;
            """;

    private CniPlugin() {}

    /** What the program consists of, by the names under which containerd looks for it. */
    static Map<String, byte[]> files(Path socket) {
        byte[] program =
                PROGRAM.replace("SOCKET", socket.toString().replace("'", "\\'")).getBytes(StandardCharsets.UTF_8);
        return Map.of(NAME, program, LOOPBACK, program);
    }
}
