# shellcheck shell=bash
# `./prost test`. Read by ./prost, whose functions and variables it uses.

# No test may reach a real provider, mail server, bucket or alert receiver.
unset "${!STRIPE_@}" "${!PAYPAL_@}" "${!BACKUP_@}" SMTP_URL IMAGES_TO ALERT_URL

deny_version=0.20.2

# The Rust tests that run first, as a nextest filter: unit tests, generated files, checks of the sources and docs, and
# the comparison with released interfaces.
quick_filter='kind(lib) | kind(bin) | package(asyncapi)
    | (package(gateway) & test(/^schema::/))
    | (package(proof) & test(/^mutants::/))
    | (package(cli) & test(/^(command_line|deploy::file|ignored_tests|layers|metrics)::/))
    | (package(cli) & test(/^release::/) & not test(/^release::(data|startup)::/))'

test_usage() {
    cat <<'TEXT'
Runs all tests against real servers, which it starts and stops. The quick checks run first; if one
of them fails, the slow tests are skipped.

Usage: ./prost test [--quick]

Options:
  --quick  Run only the unit tests, which need no server
TEXT
}

summary=()
failures=0
# Arguments that leave out the Rust tests whose tools are missing.
skipped=(--)

# Runs one step of the tests, and remembers how it ended and how long it took.
step() {
    local name=$1 begin=$SECONDS ending=ok
    shift
    say "== $name"
    "$@" >&2 || ending=FAILED
    [ "$ending" = ok ] || failures=$((failures + 1))
    summary+=("$(printf '%-8s %5d s  %s' "$ending" $((SECONDS - begin)) "$name")")
    say "== $ending after $((SECONDS - begin)) s: $name"
}

# Remembers what could not be tested, so that nobody takes it for passed.
not_run() {
    say "== NOT RUN: $1: $2"
    summary+=("$(printf '%-8s %7s  %s: %s' 'NOT RUN' '' "$1" "$2")")
}

has_nextest() { cargo nextest --version >/dev/null 2>&1; }

# nextest reads .config/nextest.toml, which has the timeouts and the limits on parallel tests.
rust_tests() (
    local profile=default threads=$((3 * $(getconf _NPROCESSORS_ONLN) + 1))
    cd "$root" || return
    [ "${CI:-}" != true ] || profile=ci
    if has_nextest; then
        # Most tests spend much of their time waiting. More than 16 could use up the shared PostgreSQL's connections.
        NEXTEST_TEST_THREADS=$((threads < 16 ? threads : 16)) \
            cargo nextest run --profile "$profile" --workspace --locked --no-tests=pass "$@"
    else
        say "cargo-nextest is not installed: using cargo test"
        cargo test --workspace --locked "$@"
    fi
)

quick_rust_tests() {
    if has_nextest; then rust_tests -E "$quick_filter" "${skipped[@]}"; else rust_tests --no-fail-fast --lib --bins; fi
}

slow_rust_tests() {
    if has_nextest; then
        rust_tests -E "not ($quick_filter)" "${skipped[@]}"
    else
        rust_tests --no-fail-fast --test '*' "${skipped[@]}"
    fi
}

doc_tests() (cd "$root" && RUSTDOC=$root/cli/tests/rustdoc.sh cargo test --workspace --locked --doc --quiet)

# cargo-deny from the path, or from where an earlier run put it.
find_deny() {
    deny=$(command -v cargo-deny) || deny=$tools/cargo-deny/bin/cargo-deny
    [ -x "$deny" ]
}

# Prefers conda-forge's build. Compiling it takes about three minutes on two cores, even as a debug build.
install_deny() (
    cd / || return
    if command -v micromamba >/dev/null; then
        micromamba create --quiet --yes --prefix "$tools/cargo-deny" --channel conda-forge 'cargo-deny>=0.19' && return
        say "micromamba could not install cargo-deny: compiling it"
    fi
    env -u CARGO_TARGET_DIR cargo install --quiet --locked --debug --version "$deny_version" \
        --root "$tools/cargo-deny" cargo-deny
)

dependency_checks() (cd "$root" && "$deny" --log-level error check --hide-inclusion-graph licenses bans sources)

dependency_steps() {
    if ! find_deny && [ "${CI:-}" = true ]; then
        step "installing cargo-deny" install_deny
    fi
    if find_deny; then
        step "licences and sources of dependencies" dependency_checks
    else
        not_run "licences and sources of dependencies" \
            "cargo-deny is missing (cargo install --locked cargo-deny, or CI=true ./prost test)"
    fi
}

# Docker Compose from where an earlier run put it, or from the path. The tests find the `docker compose` plugin themselves.
find_compose() {
    export DOCKER_COMPOSE=$tools/docker-compose/bin/docker-compose
    # conda-forge's build calls its version "dev".
    [ -x "$DOCKER_COMPOSE" ] || docker compose version >/dev/null 2>&1 ||
        [[ $(docker-compose version --short 2>/dev/null) =~ ^(v?[2-9]|dev) ]]
}

install_compose() (
    cd / && command -v micromamba >/dev/null &&
        micromamba create --quiet --yes --prefix "$tools/docker-compose" --channel conda-forge 'docker-compose>=2.27' >&2
)

# The deployment tests read deploy/compose.yaml with `docker compose config`, which needs no container engine.
compose_steps() {
    find_compose && return
    if [ "${CI:-}" = true ] && install_compose && find_compose; then return; fi
    skipped+=(--skip deploy::file:: --skip deploy::shop::)
    not_run "deployment tests" "Docker Compose is missing (install it, or CI=true ./prost test with micromamba)"
}

find_caddy() {
    export CADDY=$tools/caddy/bin/caddy
    [ -x "$CADDY" ] || command -v caddy >/dev/null
}

# Not with apt, whose package starts a web server.
install_caddy() (
    cd / && command -v micromamba >/dev/null &&
        micromamba create --quiet --yes --prefix "$tools/caddy" --channel conda-forge 'caddy>=2.6' >&2
)

# The tests of deploy/caddy and deploy/systemd.
server_steps() {
    if ! command -v systemd-analyze >/dev/null; then
        skipped+=(--skip deploy::server::systemd_accepts_the_unit)
        not_run "the systemd unit" "systemd-analyze is missing"
    fi
    find_caddy && return
    if [ "${CI:-}" = true ] && install_caddy && find_caddy; then return; fi
    skipped+=(--skip deploy::server::a_shop_works_behind_caddy)
    not_run "the shop behind Caddy" "Caddy is missing (install it, or CI=true ./prost test with micromamba)"
}

find_seaweedfs() { [ -x "$tools/seaweedfs/bin/weed" ] || command -v weed >/dev/null; }

install_seaweedfs() (
    cd / && micromamba create --quiet --yes --prefix "$tools/seaweedfs" --channel conda-forge 'seaweedfs=4.18'
)

# The S3 server for the tests of backups and images, and the standard tool that must open an encrypted backup.
storage_steps() {
    if [ "${CI:-}" = true ]; then
        find_seaweedfs || step "installing SeaweedFS" install_seaweedfs
        command -v age >/dev/null || step "installing age" apt_install age
    fi
    if ! find_seaweedfs; then
        skipped+=(--skip ::s3_)
        not_run "S3 tests" "SeaweedFS is missing (install it, or CI=true ./prost test with micromamba)"
    fi
    if ! command -v age >/dev/null; then
        skipped+=(--skip age_tool_)
        not_run "tests with the age tool" "age is missing (install it, or CI=true ./prost test)"
    fi
}

install_actionlint() (
    cd / && micromamba create --quiet --yes --prefix "$tools/actionlint" --channel conda-forge 'actionlint>=1.7.7'
)

workflow_steps() {
    local actionlint
    actionlint=$(command -v actionlint) || actionlint=$tools/actionlint/bin/actionlint
    if [ ! -x "$actionlint" ] && [ "${CI:-}" = true ]; then step "installing actionlint" install_actionlint; fi
    if [ -x "$actionlint" ]; then
        step "GitHub workflows" "$actionlint" "$root"/.github/workflows/*.yml
    else
        not_run "GitHub workflows" "actionlint is missing (install it, or CI=true ./prost test with micromamba)"
    fi
}

find_pgbouncer() { PATH=$PATH:/usr/sbin command -v pgbouncer; }

# The test starts its own process, so the service that the package brings is turned off.
install_pgbouncer() {
    apt_install pgbouncer || return 1
    as_root sh -c 'invoke-rc.d pgbouncer stop; update-rc.d pgbouncer disable' >&2 || true
}

pgbouncer_steps() {
    if find_pgbouncer >/dev/null || { [ "${CI:-}" = true ] && install_pgbouncer; }; then
        PGBOUNCER=$(find_pgbouncer) && export PGBOUNCER && return
    fi
    skipped+=(--skip connecting::pgbouncer_)
    not_run "PgBouncer test" "PgBouncer is missing (install it, or CI=true ./prost test)"
}


# Runs a command with the chart's tools from where an earlier run put them, or from the path.
with_chart_tools() (
    PATH=$tools/kubernetes-validate/bin:$tools/kubernetes-helm/bin:$tools/promtool/usr/bin:$PATH
    "$@"
)

has_chart_tools() { command -v helm && command -v promtool && python3 -c 'import kubernetes_validate'; } >/dev/null 2>&1

install_chart_tools() (
    mkdir -p "$tools/promtool" && cd "$tools/promtool" || return
    command -v helm >/dev/null ||
        micromamba create --quiet --yes --prefix "$tools/kubernetes-helm" --channel conda-forge 'kubernetes-helm>=4' || return
    if ! command -v promtool >/dev/null; then
        # conda-forge has no promtool. Debian's package is only unpacked, because installing it starts a server.
        local package=prometheus
        as_root apt-get update -q || return
        if apt-cache show promtool 2>/dev/null | grep -q '^Version'; then package=promtool; fi
        apt-get download -q "$package" && dpkg --extract "$package"_*.deb . && rm "$package"_*.deb || return
    fi
    local venv=$tools/kubernetes-validate
    [ -x "$venv/bin/pip" ] || python3 -m venv "$venv" || { apt_install python3-venv && python3 -m venv "$venv"; } || return
    "$venv/bin/pip" install --quiet kubernetes-validate==1.37.0
)

chart_steps() {
    if ! with_chart_tools has_chart_tools && [ "${CI:-}" = true ]; then
        step "installing helm, promtool and kubernetes-validate" with_chart_tools install_chart_tools
    fi
    if with_chart_tools has_chart_tools; then
        step "Helm chart and alerts" with_chart_tools python3 "$root/deploy/helm/tests/check.py"
    else
        not_run "Helm chart and alerts" \
            "helm, promtool or kubernetes-validate is missing (install them, or CI=true ./prost test with micromamba)"
    fi
}

find_chromium() {
    local name
    # The headless shell has no browser UI to render for each test, and so takes less CPU time.
    for name in chromium-headless-shell chromium chromium-browser google-chrome; do
        if CHROMIUM=$(command -v "$name"); then
            export CHROMIUM
            return 0
        fi
    done
    return 1
}

browser_tests() (
    need_node && cd "$root/web/$1" && install_web && PROST=$binary SHOPS_DIR=$scratch "${npm[@]}" run --silent test:browser
)

# The web parts that have tests of this kind.
web_with() {
    (cd "$root/web" && grep -lE "^[[:space:]]*\"$1\"[[:space:]]*:" -- */package.json 2>/dev/null | sed 's|/.*||') || true
}

browser_steps() {
    local name
    if ! find_chromium; then
        not_run "web parts in a browser" "Chromium is missing, and could not be installed"
        return 0
    fi
    for name in $(web_with test:browser); do step "web/$name in a browser" browser_tests "$name"; done
}

# Runs the npm script $2 of web/$1.
web_script() (need_node && cd "$root/web/$1" && install_web && "${npm[@]}" run --silent "$2")

# Checks the examples' types and lints them, with the ESLint of web/shop. A browser test runs them.
example_checks() (need_node && cd "$root/examples" && install_web && "${npm[@]}" run --silent test)

# The servers that the tests started and left for each other, and the shops of tests that were cut off.
clean_up() {
    local folder job
    # The test build, if a failure or Ctrl-C came before its end.
    for job in $(jobs -rp); do kill "$job" 2>/dev/null || true; done
    [ -x "$binary" ] || return 0
    "$binary" servers remove "$TESTKIT_DIR" >&2 || say "the servers in $TESTKIT_DIR could not be removed"
    for folder in "$scratch"/*; do
        [ ! -d "$folder" ] || "$binary" --data-dir "$folder" reset --yes >&2 || say "$folder could not be removed"
    done
}

# Compiles the tests in the time that the downloads and the web checks leave idle.
start_test_build() {
    (cd "$root" && use_huge_pages && exec nice -n 19 cargo test --no-run --workspace --locked) >&2 &
    test_build=$!
}

# The second build embeds web parts that were finished after the first had begun.
finish_test_build() {
    wait "$test_build" && rust_tests --no-run
}

passed_so_far() { [ "$failures" -eq 0 ]; }

# Returns at the first stage that fails.
quick_steps() {
    local name
    start_test_build
    dependency_steps
    workflow_steps
    compose_steps
    pgbouncer_steps
    server_steps
    storage_steps
    chart_steps
    find_chromium || apt_install chromium-headless-shell || true
    step "web parts" build_web --include=dev
    passed_so_far || return 0
    for name in $(web_with test); do step "web/$name: tests" web_script "$name" test; done
    step "examples: types and lint" example_checks
    passed_so_far || return 0
    # This also builds the binary that the tests call, with the same features.
    step "building the tests" finish_test_build
    passed_so_far || return 0
    step "installing PostgreSQL, RabbitMQ and Redis" "$binary" servers install
    passed_so_far || return 0
    step "quick Rust tests" quick_rust_tests
}

# The tutorial's test runs its commands with these.
tutorial_tools() { { command -v curl && command -v jq; } >/dev/null || apt_install curl jq; }

slow_steps() {
    step "installing curl and jq" tutorial_tools
    step "slow Rust tests" slow_rust_tests
    step "documentation tests" doc_tests
    browser_steps
}

every_test() {
    binary=$target/debug/prost
    scratch=${TEST_DATA_DIR:-$target}/test-shops
    export TESTKIT_DIR=${TEST_DATA_DIR:-$target}/test-servers
    trap clean_up EXIT
    quick_steps
    if passed_so_far; then slow_steps; else not_run "all later steps" "a quick check failed"; fi
}

run_test() {
    local begin=$SECONDS
    case ${1:-} in
    '') every_test ;;
    --quick) step "unit tests" rust_tests --lib --bins --no-fail-fast ;;
    -h | --help)
        test_usage
        return 0
        ;;
    *)
        printf 'error: unexpected argument %s\n' "$1" >&2
        test_usage >&2
        return 2
        ;;
    esac
    printf '%s\n' "${summary[@]}"
    if [ "$failures" -gt 0 ]; then
        printf 'FAILED after %d s\n' $((SECONDS - begin))
        return 1
    fi
    printf 'PASSED in %d s\n' $((SECONDS - begin))
}
