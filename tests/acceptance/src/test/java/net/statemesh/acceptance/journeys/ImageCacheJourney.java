// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** A repository has the configuration of a cached image but not its layers, so the node does not run it. */
final class ImageCacheJourney extends Journey {
    /** Replaces each layer of the manifest with the same few bytes. */
    private static final String FORGE = """
            cd "$HOME"
            image=$0 host=${0%%/*} project=$1
            login() { kubectl config view --raw --flatten --minify -o "jsonpath={$1}"; }
            login '.clusters[0].cluster.certificate-authority-data' | base64 -d > registry.crt
            get() { curl -sS --fail --max-time 60 --cacert registry.crt "$@"; }
            token=$(get -u "owner:$(login '.users[0].user.token')" \
              "https://${host%:*}:10280/token?scope=repository:$project/site:pull&scope=repository:$project/forged:pull,push" |
              sed -E 's/.*"token": *"([^"]*)".*/\\1/')
            call() { get -H "Authorization: Bearer $token" "$@"; }
            base=https://$host/v2/$project type=application/vnd.oci.image.manifest.v1+json
            manifest=$(call -H "Accept: $type" "$base/site/manifests/${image#*@}")
            config=$(grep -oE 'sha256:[0-9a-f]{64}' <<< "${manifest%%'"layers"'*}")
            call -X POST "$base/forged/blobs/uploads/?mount=$config&from=$project/site"
            junk=sha256:$(printf junk | sha256sum | cut -c-64)
            upload=$(call -X POST -o /dev/null -w '%header{location}' "$base/forged/blobs/uploads/")
            call -X PUT -H 'Content-Type: application/octet-stream' -d junk "https://$host/v2/${upload#*/v2/}&digest=$junk"
            layers=$(sed -E "s/sha256:[0-9a-f]{64}/$junk/g"'; s/"size": *[0-9]+/"size":4/g' <<< "${manifest#*'"layers"'}")
            call -X PUT -H "Content-Type: $type" -d "${manifest%%'"layers"'*}"'"layers"'"$layers" "$base/forged/manifests/1"
            echo "$host/$project/forged:1"
            """;

    ImageCacheJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        try {
            awaitPage(deployPage("site", "private"), "private");
            verify();
        } finally {
            setup.admin().kubectl("delete", "project", customer.name(), "--wait=false");
        }
    }

    @Override
    void verify() {
        String node = awaitReplicas(owner(), "site", 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
        String forged = owner().run("bash", "-eo", "pipefail", "-c", FORGE, imageOf("site"), customer.name())
                .succeeded()
                .strip();
        Path job = write("forged.yaml", """
                apiVersion: batch/v1
                kind: Job
                metadata: {name: forged}
                spec:
                  template:
                    spec:
                      restartPolicy: Never
                      nodeSelector: {kubernetes.io/hostname: %s}
                      containers: [{name: forged, image: "%s"}]
                """.formatted(node, forged));
        owner().kubectl("create", "-f", job.toString()).succeeded();
        eventually(() -> assertThat(owner().kubectl("get", "events").succeeded())
                .contains(
                        forged + " could not be verified: its repository must serve",
                        "Back-off pulling image \"" + forged));
    }
}
