# shellcheck shell=bash
# The programs that tests need. Read by ./prost, whose functions and variables it uses.
#
# Each `need_` function finds or installs its programs and puts them on the path, or fails.

# Takes the program $1 from conda-forge's package $2, in the version $3.
need_conda() {
    PATH=$PATH:$tools/$2/bin
    command -v "$1" >/dev/null && return
    command -v micromamba >/dev/null || return 1
    say "installing $2"
    (cd / && micromamba create --quiet --yes --prefix "$tools/$2" --channel conda-forge "$2$3") >&2
}

# Prefers conda-forge's build of the crate $1 in the version $2. Compiling one takes several minutes on two cores.
need_crate() {
    need_conda "$1" "$1" "=$2" && return
    say "compiling $1"
    (cd / && env -u CARGO_TARGET_DIR -u RUSTC_WORKSPACE_WRAPPER \
        cargo install --quiet --locked --debug --version "~$2" --root "$tools/$1" "$1")
}

need_apt() { command -v "$1" >/dev/null || apt_install "$1"; }

need_nextest() { cargo nextest --version >/dev/null 2>&1 || need_crate cargo-nextest 0.9.132; }

need_cargo_deny() { need_crate cargo-deny 0.19; }

need_actionlint() { need_conda actionlint actionlint '>=1.7.7'; }

need_book_tools() { need_crate mdbook 0.5.2 && need_crate lychee 0.23.0; }

# The tests only run `docker compose config`, which needs no container engine.
need_compose() { docker compose version >/dev/null 2>&1 || need_conda docker-compose docker-compose '>=2.27'; }

# The test starts its own process, so the service that the package brings is turned off.
need_pgbouncer() {
    PATH=$PATH:/usr/sbin
    command -v pgbouncer >/dev/null && return
    apt_install pgbouncer || return 1
    as_root sh -c 'invoke-rc.d pgbouncer stop; update-rc.d pgbouncer disable' >&2 || true
}

# conda-forge has no promtool. Debian's package is only unpacked, because installing it starts a server.
need_promtool() {
    local package=prometheus
    PATH=$PATH:$tools/promtool/usr/bin
    command -v promtool >/dev/null && return
    mkdir -p "$tools/promtool" && as_root apt-get update -q >&2 || return
    if apt-cache show promtool 2>/dev/null | grep -q '^Version'; then package=promtool; fi
    (cd "$tools/promtool" && apt-get download -q "$package" && dpkg --extract "$package"_*.deb . && rm "$package"_*.deb) >&2
}

chart_python=$tools/kubernetes-validate/bin/python3

need_chart_tools() {
    local venv=$tools/kubernetes-validate
    need_conda helm kubernetes-helm '>=4' && need_promtool || return
    [ ! -x "$venv/bin/kubernetes-validate" ] || return 0
    python3 -m venv "$venv" || { apt_install python3-venv && python3 -m venv "$venv"; } || return
    "$venv/bin/pip" install --quiet kubernetes-validate==1.37.0 >&2
}

# The headless shell has no browser UI to render for each test, and so takes less CPU time.
find_chromium() {
    local name
    for name in chromium-headless-shell chromium chromium-browser google-chrome \
        '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'; do
        CHROMIUM=$(command -v "$name") && export CHROMIUM && return
    done
    return 1
}

need_chromium() {
    [ -n "${CHROMIUM:-}" ] || find_chromium || { { apt_install chromium-headless-shell || apt_install chromium; } && find_chromium; }
}
