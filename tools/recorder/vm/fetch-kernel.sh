#!/usr/bin/env bash
# fetch-kernel.sh FOLDER: unpacks the user-mode Linux of Debian testing, and the C library that it needs.
# Debian 12's own kernel has no seccomp mode, and is too slow for a cluster.
set -eu
folder=$1
state=$folder/apt

mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' 'Label: Debian' | head -1)
if [ -z "$mirror" ]; then
  echo "apt knows no mirror of Debian. Run apt-get update." >&2
  exit 1
fi

# With lists of its own, apt leaves the computer's sources as they are.
mkdir -p "$state/lists/partial"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror testing main" > "$state/sources.list"
options=(
  -o "Dir::Etc::SourceList=$state/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$state/lists"
  -o "Dir::Cache=$state" -o Acquire::Languages=none -o APT::Sandbox::User=root
)
cd "$state"
apt-get "${options[@]}" -qq update
apt-get "${options[@]}" -qq download user-mode-linux/testing libc6/testing

for package in *.deb; do dpkg-deb -x "$package" "$folder"; done
rm -r "$state"
