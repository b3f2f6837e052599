# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154
# Installs the third-party S3 clients and the S3 store of the end-to-end tests. The caller defines `say` and `root`.

# Debian's boto3 and AWS CLI are too old to send checksums and conditional writes.
s3_python_packages=('boto3>=1.36' 'awscli>=1.37')
s3_seaweedfs=4.18

has_s3_clients() {
  command -v aws >/dev/null && python3 -c 'import boto3; assert [int(n) for n in boto3.__version__.split(".")] >= [1, 36]' 2>/dev/null
}

# usage: conda_environment FOLDER PACKAGE...   fails without micromamba
conda_environment() {
  local folder=$1; shift
  command -v micromamba >/dev/null || return 1
  say "Installing $* into $folder."
  rm -rf "$folder"
  micromamba create -y -q -p "$folder" --override-channels -c conda-forge "$@"
}

# Puts `aws`, a `python3` with boto3, `rclone` and `restic` on the PATH.
install_s3_clients() {
  local folder=$root/.build/s3-clients
  install_packages rclone:rclone restic:restic libnss-myhostname # These clients do not resolve names below .localhost themselves.
  has_s3_clients && return
  PATH=$folder/bin:$PATH
  has_s3_clients || conda_environment "$folder" "${s3_python_packages[@]}" || {
    install_packages python3-venv
    say "Installing ${s3_python_packages[*]} into $folder with pip."
    /usr/bin/python3 -m venv --clear "$folder"
    "$folder/bin/pip" install --quiet "${s3_python_packages[@]}"
  }
}

# Puts `weed` on the PATH, or fails. Only conda-forge packages it.
install_seaweedfs() {
  local folder=$root/.build/seaweedfs-$s3_seaweedfs
  PATH=$PATH:$folder/bin
  command -v weed >/dev/null || conda_environment "$folder" "seaweedfs=$s3_seaweedfs"
}
