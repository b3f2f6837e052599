# SPDX-License-Identifier: Apache-2.0
name: Deploy to StateMesh
description: Brings an application to an image, and waits until it serves.
inputs:
  token:
    description: What `statemesh tokens create` has printed, from a secret.
    required: true
  application:
    description: Name of the application.
    required: true
  image:
    description: Image in a registry that the zone's nodes reach.
    required: true
  flags:
    description: More words for `statemesh deploy`, one on each line.
    default: ''
  package:
    description: URL of StateMesh's Debian package. Not needed where the runner has `statemesh`.
    default: ''
  package-sha256:
    description: Checksum of that package.
    default: ''
outputs:
  url:
    description: Address of the application; empty where it has none.
    value: ${{ steps.deploy.outputs.url }}
runs:
  using: composite
  steps:
    # inputs go by variables: written into a script, they would be code
    - if: inputs.package != ''
      shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
        SHA256: ${{ inputs.package-sha256 }}
      run: |
        file=$RUNNER_TEMP/statemesh.deb
        curl --fail --silent --show-error --location --output "$file" -- "$PACKAGE"
        echo "$SHA256  $file" | sha256sum --check --quiet
        sudo apt-get install -y -qq --no-install-recommends "$file"
    - id: deploy
      shell: bash
      env:
        STATEMESH_TOKEN: ${{ inputs.token }}
        APPLICATION: ${{ inputs.application }}
        IMAGE: ${{ inputs.image }}
        FLAGS: ${{ inputs.flags }}
      run: '"$GITHUB_ACTION_PATH/deploy"'
