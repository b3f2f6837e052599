// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.io.IOException;

/** An S3 server with the bucket {@code backups}, on one of the {@link BareMachines}. */
final class BareBucket {
    static final String ENDPOINT = "export AWS_ENDPOINT_URL=http://192.0.2.7:8333; ";
    static final String KEYS = ENDPOINT + "export AWS_ACCESS_KEY_ID=KEY AWS_SECRET_ACCESS_KEY=SECRET; ";

    private static final int MACHINE = 7;

    private BareBucket() {}

    static void start(BareMachines machines) throws IOException {
        new Shell()
                .run(
                        "sh",
                        "-ec",
                        "cp \"$(command -v weed)\" \"$0\"",
                        machines.files().toString())
                .succeeded();
        machines.powerOn(MACHINE, "store", "store");
        machines.run(
                MACHINE,
                KEYS
                        + "mkdir /var/weed; /srv/weed server -dir=/var/weed -ip=127.0.0.1 -master.port.grpc=19334 -master.peers=none"
                        + " -master.telemetry=false -master.volumeSizeLimitMB=256 -volume.max=100 -s3 -s3.ip.bind=192.0.2.7 -s3.port.iceberg=0 >/run/weed.log 2>&1 &");
        machines.eventually(
                MACHINE,
                "curl -fsS -m 30 -X PUT --aws-sigv4 aws:amz:us-east-1:s3 --user KEY:SECRET -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' http://192.0.2.7:8333/backups");
    }
}
