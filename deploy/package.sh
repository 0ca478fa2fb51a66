#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Builds the packages that people install: deploy/package.sh [archive|deb|npm]...     default: all three, into target/packages/
#   archive  sluice-VERSION.tar.gz       for every system with a Java runtime
#   deb      sluice_VERSION_all.deb      for Debian and Ubuntu: the same, as a service
#   npm      sluice-client-VERSION.tgz   sluice.js, for browsers and Node
# Needs Maven and a JDK; dpkg-deb and GNU's tools for the second, npm for the third.
set -euo pipefail
case " $* " in *" -h "* | *" --help "*) exec sed -n '1d; /SPDX/d; /^#/!q; s/^# \{0,1\}//p' "$0" ;; esac
cd "$(dirname "${BASH_SOURCE[0]}")/.."

version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml)
time=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)</.*|\1|p' pom.xml)
packages=$PWD/target/packages
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

distribution=deploy/target/sluice-$version

build() { # PROFILES
    rm -rf "$distribution"
    mvn -B -ntp -q "-P$1" -pl deploy -am verify -Dmaven.source.skip -Dmaven.javadoc.skip >&2
}

# deploy/debian/ is laid out like the package; the distribution comes in addition
deb() {
    local root=$work/deb
    local doc=$root/usr/share/doc/sluice
    cp -r deploy/debian "$root"
    local completions=$root/usr/share/bash-completion/completions
    mkdir -p "$root/usr/bin" "$root/usr/share/sluice" "$doc" "$completions"
    cp -r "$distribution"/{bin,lib} "$root/usr/share/sluice"
    rm -f "$root"/usr/share/sluice/lib/*.jsa # only good for the Java of this machine
    cp -r "$distribution"/docs/* "$doc"
    cp "$distribution/completion/sluice.bash" "$completions/sluice"
    cp NOTICE "$doc/copyright"
    ln -s ../share/sluice/bin/sluice ../share/sluice/bin/sluice-health "$root/usr/bin"
    chmod -R u=rwX,go=rX "$root"
    sed -i "s/@VERSION@/$version/; s/@SIZE@/$(du -sk --exclude=DEBIAN "$root" | cut -f 1)/" "$root/DEBIAN/control"
    # jars are compressed already: more than gzip would only take longer
    SOURCE_DATE_EPOCH=$(date -d "$time" +%s) dpkg-deb --root-owner-group -Zgzip --build "$root" "$packages" > /dev/null
}

npm() {
    http-api/npm/pack.sh "$packages"
}

[ $# -gt 0 ] || set -- archive deb npm
for package; do
    case $package in
        archive | deb | npm) ;;
        *)
            echo "package.sh: unknown package $package: it builds archive, deb and npm" >&2
            exit 2
            ;;
    esac
done
mkdir -p "$packages"
case " $* " in
    *" archive "*) build quick,archive ;;
    *" deb "*) build quick ;;
esac
for package; do
    [ "$package" = archive ] || "$package" > /dev/null
done
echo "in $packages:"
ls -sh "$packages"
