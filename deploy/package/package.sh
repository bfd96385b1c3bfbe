# shellcheck shell=bash
# `./prost package`: builds a release archive. Read by ../../prost, whose functions and variables it uses.

package_usage() {
    cat <<'TEXT'
Builds an archive for this machine's platform, and its SHA-256 checksum. It contains the binary with
the storefront and console, licences, shell completions, a systemd unit, a Caddyfile and the manual.

Usage: ./prost package [--debug] [--output FOLDER]

Options:
  --debug          Package the quick build of ./prost up, which is less optimised
  --output FOLDER  Where to put the archive [default: package, in cargo's target folder]

The archive's path goes to stdout.
TEXT
}

package_usage_error() {
    printf 'error: %s\n' "$1" >&2
    package_usage >&2
    exit 2
}

# Copies everything that the archive contains into the folder $1.
stage_package() {
    local stage=$1 part
    mkdir -p "$stage"/{bin,completions,systemd}
    strip -o "$stage/bin/prost" "$binary"
    "$stage/bin/prost" completions bash >"$stage/completions/prost.bash"
    "$stage/bin/prost" completions zsh >"$stage/completions/_prost"
    "$stage/bin/prost" completions fish >"$stage/completions/prost.fish"
    cp "$root"/{LICENSE,README.md,CHANGELOG.md,deploy/caddy/Caddyfile} "$stage/"
    cp "$root"/deploy/systemd/prost.{service,env} "$stage/systemd/"
    cp -R "$root/docs" "$stage/"
    for part in "$root"/web/*/package.json; do (cd "$(dirname -- "$part")" && install_web >&2); done
    node "$root/deploy/package/notices.mjs" "$platform" >"$stage/THIRD-PARTY-NOTICES.txt"
    chmod -R u=rwX,go=rX "$stage"
}

run_package() {
    local profile=release suffix='' output=$target/package platform version name
    while [ $# -gt 0 ]; do
        case $1 in
        -h | --help) package_usage && return ;;
        --debug) profile=dev suffix=-debug ;;
        --output)
            [ $# -gt 1 ] || package_usage_error "--output needs a value"
            output=$2
            shift
            ;;
        *) package_usage_error "unexpected argument $1" ;;
        esac
        shift
    done
    command -v strip >/dev/null || die "strip is missing" "Install it: sudo apt-get install binutils"
    mkdir -p -- "$output" && output=$(cd -- "$output" && pwd) && [ -w "$output" ] ||
        die "cannot write to the output folder" "Choose another one with --output"
    need_node && build_web || die "the storefront and console could not be built" "See the errors above"
    PROST_COMMIT=${PROST_COMMIT:-$(commit)} build "$profile"

    platform=$(cd "$root" && rustc -vV | sed -n 's/^host: //p')
    version=$("$binary" --version | cut -d ' ' -f 2)
    name=prost-$version-$platform$suffix
    staging=$(mktemp -d)
    trap 'rm -rf "$staging"' EXIT
    stage_package "$staging/$name"
    # Root unpacks files with their recorded owner, who must not be some user of that machine.
    tar --owner=0 --group=0 --numeric-owner -czf "$output/$name.tar.gz" -C "$staging" "$name"
    cd "$output"
    if command -v sha256sum >/dev/null; then sha256sum "$name.tar.gz"; else shasum -a 256 "$name.tar.gz"; fi >"$name.tar.gz.sha256"
    printf '%s\n' "$output/$name.tar.gz"
}
