# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
# Sourced. An AOT cache holds machine code, which ends Java on a processor that lacks one of its instructions: in a virtual machine that was
# cloned, or on a disk that has moved. So aot/processor says what the processor could do that made the caches.

# Sets `processor`, without starting a program: every command waits for this.
read_processor() {
  while IFS= read -r processor; do [[ $processor != flags* ]] || return 0; done < /proc/cpuinfo
}

# usage: caches_fit PRODUCT_FOLDER
caches_fit() {
  local processor maker
  read_processor
  [ -r "$1/aot/processor" ] && IFS= read -r maker < "$1/aot/processor" && [ "$maker" = "$processor" ]
}
