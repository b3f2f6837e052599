# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Finds Node.js, which bundles the console and runs the tools of the tests. The caller has sourced jdk.sh.
wanted_node=26

# Succeeds if the PATH has npm, and a Node.js that is new enough.
has_node() {
  [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && [ "${BASH_REMATCH[1]}" -ge "$wanted_node" ] && command -v npm >/dev/null
}

# Afterwards the first Node.js on the PATH is new enough. It is not installed here, because the supported distributions have older versions.
require_node() {
  local home folder
  ! has_node || return 0
  # sudo does not pass on the PATH, so this also looks where nvm, fnm, mise, asdf and Volta install Node.js for a user.
  home=$(user_home)
  for folder in "$home"/{.nvm/versions/node/*,.local/share/{fnm/node-versions/*/installation,mise/installs/node/*}}/bin \
    "$home"/{.asdf/installs/nodejs,.volta/tools/image/node}/*/bin; do
    if [ -x "$folder/node" ] && PATH=$folder:$PATH has_node; then export PATH=$folder:$PATH; return; fi
  done
  fail "Building StateMesh requires Node.js $wanted_node or later, with npm. The PATH has Node.js $(node --version 2>/dev/null || echo '(none)') \
and npm $(npm --version 2>/dev/null || echo '(none)').
  Install it as https://nodejs.org/en/download describes, and run the command again." 1
}
