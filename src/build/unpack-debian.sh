#!/usr/bin/env bash
# Unpacks Debian packages into DIRECTORY/root, by default without their dependencies. It downloads them with apt
# from the mirror in the system's Debian sources, and keeps a separate apt state. It therefore needs no privileges,
# installs nothing, and does not touch the system's sources or package lists.
#
# usage: unpack-debian.sh DIRECTORY SUITE [--with-dependencies] PACKAGE...
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
suite=$2
shift 2
download=(download)
if [ "$1" = --with-dependencies ]; then
    download=(install --yes --no-install-recommends --download-only)
    shift
fi

# Finds the mirror of the installed release. Third-party sources have other suites or components.
release=$(. /etc/os-release && echo "${ID:-unknown} ${VERSION_CODENAME:-unknown}")
# shellcheck disable=SC2016 # apt expands these fields.
mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI) debian $(RELEASE) $(COMPONENT)' |
    awk -v main="$release main" '$2 " " $3 " " $4 == main { print $1; exit }')
if [ -z "$mirror" ]; then
    echo "This system's apt sources have no mirror of main for the installed release ($release), which must be Debian." >&2
    exit 1
fi

mkdir -p "$directory"/{lists,cache,etc,packages}/partial
touch "$directory/etc/status"
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $suite main" >"$directory/etc/sources.list"
options=(-q
    -o "APT::Sandbox::User=$(id -un)"
    -o "Acquire::Languages=none"
    -o "Dir::Etc::SourceList=$directory/etc/sources.list"
    -o "Dir::Etc::SourceParts=-"
    -o "Dir::State::Lists=$directory/lists"
    -o "Dir::State::Status=$directory/etc/status"
    -o "Dir::Cache=$directory/cache"
    -o "Dir::Cache::Archives=$directory/packages")
{
    apt-get "${options[@]}" -o APT::Update::Error-Mode=any update
    (cd "$directory/packages" && apt-get "${options[@]}" "${download[@]}" "$@")
    for package in "$directory"/packages/*.deb; do
        dpkg-deb -x "$package" "$directory/root"
    done
} >&2
rm -rf "${directory:?}"/{lists,cache,etc,packages}
