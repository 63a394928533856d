# shellcheck shell=bash
# Read by the scripts that build Debian packages.

# build_package NAME VERSION TREE OUTDIR: adds what Debian's policy asks of every package, builds it, and prints its path. Standard input
# has the fields of the control file that differ between packages.
build_package() {
    local name=$1 version=$2 tree=$3 out=$4
    local doc=$tree/usr/share/doc/$name maintainer='passquorum maintainers <maintainers@passquorum.invalid>' architecture package
    architecture=$(dpkg --print-architecture)
    package=$out/${name}_${version}_$architecture.deb

    install -D --mode 644 /dev/stdin "$doc/copyright" <<COPYRIGHT
Format: https://www.debian.org/doc/packaging-manuals/copyright-format/1.0/
Upstream-Name: passquorum
Comment: The programs contain code and data of others. Their copyright notices
 and licenses are in /usr/share/doc/$name/THIRD-PARTY-NOTICES.txt.

Files: *
Copyright: 2026 the passquorum maintainers
License: Apache-2.0
 On Debian systems the license is in /usr/share/common-licenses/Apache-2.0.
COPYRIGHT
    "$(dirname "${BASH_SOURCE[0]}")/notices.py" "$name" | install --mode 644 /dev/stdin "$doc/THIRD-PARTY-NOTICES.txt"
    gzip --best --no-name <<CHANGELOG | install --mode 644 /dev/stdin "$doc/changelog.gz"
$name ($version) stable; urgency=medium

  * See CHANGELOG.md of the package passquorum.

 -- $maintainer  $(LC_ALL=C date --utc --rfc-email --date "@${SOURCE_DATE_EPOCH:-$EPOCHSECONDS}")
CHANGELOG
    install -D --mode 644 /dev/stdin "$tree/usr/share/lintian/overrides/$name" <<OVERRIDES
# The programs keep their symbols, so that the backtrace of a crash has names.
$name: unstripped-binary-or-object
OVERRIDES
    (cd "$tree" && find . -type f ! -path './DEBIAN/*' ! -path './etc/*' -printf '%P\0' | LC_ALL=C sort --zero-terminated |
        xargs --null md5sum) | install --mode 644 /dev/stdin "$tree/DEBIAN/md5sums"
    cat >"$tree/DEBIAN/control" <<CONTROL
Package: $name
Version: $version
Architecture: $architecture
Maintainer: $maintainer
Installed-Size: $(du --summarize --apparent-size --block-size=1024 --exclude=DEBIAN "$tree" | cut -f1)
Section: admin
Priority: optional
$(cat)
CONTROL
    mkdir -p "$out"
    dpkg-deb --root-owner-group -Z"${PASSQUORUM_DEB_COMPRESSION:-xz}" --build "$tree" "$package" >&2
    echo "$package"
}
