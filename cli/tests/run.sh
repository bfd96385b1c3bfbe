# shellcheck shell=bash
# `./prost test`, `generate`, `chaos` and `proof`: they drive cargo and npm. Read by ../../prost, whose functions and variables it uses.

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

chaos_usage() {
    cat <<'TEXT'
Injects faults into a shop under load, then checks the databases against the shop's invariants.

Usage: ./prost chaos [storm|duplicates|soak|cluster] [OPTIONS]

  storm       Process, server, network, disk and clock faults while orders are placed [default]
  duplicates  Many orders, with some of their events delivered again
  soak        Many events through an outbox and a queue; checks poll times and leftover rows
  cluster     Lost nodes and a rolling upgrade on real servers; see ./prost chaos cluster --help

Options:
  --transport T  Message transport to test, postgres or rabbitmq [default: both]
  --faults N     Number of faults in a storm [default: 200]
  --orders N     Number of orders to place [default: 20000; 10000 with duplicates]
  --copies N     Number of events to deliver again with duplicates [default: 600]
  --events N     Number of events in a soak [default: 1000000]
  --seed N       Random seed that selects the faults and their order [default: 1]
  --release      Use the fully optimised build

Progress goes to stderr and the result to stdout. The exit code is 1 if an invariant is violated.
TEXT
}

usage_error() {
    printf 'error: %s\n' "$1" >&2
    "$2" >&2
    exit 2
}

# Runs one of the end-to-end tests of chaos, whose length the environment says.
chaos_test() (
    cd "$root" && cargo test --quiet --locked -p cli --test end_to_end -- --exact --nocapture "faults::chaos::$1"
)

# A disk of its own for the PostgreSQL of a storm, small enough to be filled; only root may mount one.
mount_disk() {
    local disk=$scratch/disk
    mkdir -p "$disk" && mount -t tmpfs -o size=3g tmpfs "$disk" 2>/dev/null || return 0
    chmod 1777 "$disk"
    export CHAOS_DISK=$disk
}

clean_up_chaos() {
    if [ -n "${CHAOS_DISK:-}" ]; then
        umount "$CHAOS_DISK" || umount -l "$CHAOS_DISK"
        rmdir "$CHAOS_DISK" || say "could not remove the empty folder $CHAOS_DISK"
    fi
    clean_up
}

# The storms, duplicates and soaks of the end-to-end tests, longer.
run_chaos() {
    local what=storm transports=(postgres rabbitmq) transport ended=0 optimised=
    case ${1:-} in
    storm | duplicates | soak) what=$1 && shift ;;
    cluster)
        run_cluster "${@:2}"
        return
        ;;
    esac
    local -x CHAOS_FAULTS=200 CHAOS_ORDERS=20000 CHAOS_COPIES=600 CHAOS_EVENTS=1000000 CHAOS_SEED=1
    [ "$what" != duplicates ] || CHAOS_ORDERS=10000
    while [ $# -gt 0 ]; do
        case $1 in
        -h | --help) chaos_usage && return ;;
        --release) optimised=yes && shift && continue ;;
        --transport | --faults | --orders | --copies | --events | --seed)
            [ $# -gt 1 ] || usage_error "$1 needs a value" chaos_usage
            ;;
        *) usage_error "unexpected argument $1" chaos_usage ;;
        esac
        case $1=$2 in
        --transport=postgres | --transport=rabbitmq) transports=("$2") ;;
        --transport=* | --*=*[!0-9]* | --*=) usage_error "invalid value '$2' for $1" chaos_usage ;;
        --faults=*) CHAOS_FAULTS=$2 ;;
        --orders=*) CHAOS_ORDERS=$2 ;;
        --copies=*) CHAOS_COPIES=$2 ;;
        --events=*) CHAOS_EVENTS=$2 ;;
        --seed=*) CHAOS_SEED=$2 ;;
        esac
        shift 2
    done
    if [ "$optimised" = yes ]; then
        build release
        export CHAOS_BINARY=$binary
    fi
    prepare_servers
    trap clean_up_chaos EXIT
    (cd "$root" && cargo test --no-run --locked -p cli --test end_to_end) >&2
    if [ "$what" = soak ]; then
        chaos_test soak::outbox_and_queue_stay_small_and_fast
        return
    fi
    [ "$what" != storm ] || mount_disk
    for transport in "${transports[@]}"; do
        case $what in
        storm) chaos_test "a_storm_over_$transport" || ended=1 ;;
        duplicates)
            chaos_test "duplicates::redelivered_events_take_effect_once_over_$transport" || ended=1
            ;;
        esac
    done
    return "$ended"
}

cluster_usage() {
    cat <<'TEXT'
Runs a shop on several real servers under checkout load, then checks the databases against the shop's invariants.

Usage: ./prost chaos cluster [rabbitmq|failover|upgrade|split] [OPTIONS]

  rabbitmq  Three RabbitMQ nodes; a queue leader and the connected node are killed in turn
  failover  The PostgreSQL primary is killed, and its synchronous standby is promoted
  upgrade   Two replicas of every service behind HAProxy are upgraded one by one from the last release
  split     Orders runs on a PostgreSQL cluster of its own

Without a name, all four run.

Options:
  --release          Use the fully optimised build
  --old-binary FILE  Binary to upgrade from [default: the last release, built once from the Git history]

Progress goes to stderr and the result to stdout. SHOP_LOG=warn shows the services' logs. The exit code is 1 if a test fails.
TEXT
}

# Release 0.2.0.
last_release=697e922

# Builds the last release, without its web pages, unless an earlier run did. Keeps only the binary.
build_last_release() {
    local folder=$target/release-$last_release
    CHAOS_OLD_BINARY=$folder/prost
    [ ! -x "$CHAOS_OLD_BINARY" ] || return 0
    git -C "$root" cat-file -e "$last_release^{commit}" 2>/dev/null ||
        die "commit $last_release is not in this clone" "Run git fetch --unshallow, or pass --old-binary FILE"
    say "building release $last_release, once: this takes as long as a first build"
    mkdir -p "$folder/source"
    git -C "$root" archive "$last_release" | tar -x -C "$folder/source"
    (cd "$folder/source" && CARGO_TARGET_DIR=$folder/build cargo build --locked -p cli --bin prost) >&2 ||
        die "release $last_release could not be built" "See the errors above, or pass --old-binary FILE"
    mv "$folder/build/debug/prost" "$CHAOS_OLD_BINARY"
    rm -rf "$folder/source" "$folder/build"
}

# Debian installs it in /usr/sbin, which is only on root's path.
find_haproxy() { CHAOS_HAPROXY=$(PATH=$PATH:/usr/sbin command -v haproxy); }

run_cluster() {
    local scenarios=(rabbitmq failover upgrade split) ended=0 optimised=
    local -x CHAOS_CLUSTER='' CHAOS_OLD_BINARY='' CHAOS_HAPROXY=''
    while [ $# -gt 0 ]; do
        case $1 in
        -h | --help) cluster_usage && return ;;
        rabbitmq | failover | upgrade | split)
            [ "${#scenarios[@]}" -gt 1 ] || usage_error "name only one test, or none for all" cluster_usage
            scenarios=("$1")
            ;;
        --release) optimised=yes ;;
        --old-binary)
            [ -f "${2:-}" ] && [ -x "$2" ] || usage_error "--old-binary needs an executable file" cluster_usage
            CHAOS_OLD_BINARY=$(cd "$(dirname -- "$2")" && pwd)/$(basename -- "$2")
            shift
            ;;
        *) usage_error "unexpected argument $1" cluster_usage ;;
        esac
        shift
    done
    if [[ ${scenarios[*]} = *upgrade* ]]; then
        find_haproxy || { apt_install haproxy && find_haproxy; } ||
            die "HAProxy is missing and could not be installed" "Install it: sudo apt-get install haproxy, or brew install haproxy"
        [ -n "$CHAOS_OLD_BINARY" ] || build_last_release
    elif [ -n "$CHAOS_OLD_BINARY" ]; then
        usage_error "--old-binary applies only to upgrade" cluster_usage
    fi
    if [ "$optimised" = yes ]; then
        build release
        export CHAOS_BINARY=$binary
    fi
    prepare_servers
    for CHAOS_CLUSTER in "${scenarios[@]}"; do
        chaos_test cluster::no_order_is_lost_or_doubled || ended=1
    done
    return "$ended"
}

# What the tests of chaos and of mutants start and stop.
prepare_servers() {
    export TESTKIT_DIR=$target/test-servers
    scratch=$target/test-shops
    binary=$target/debug/prost
    trap clean_up EXIT
    (cd "$root" && cargo build --locked -p cli --bin prost) >&2
    "$binary" servers install >&2
}

# The model of the checkout: every order of events in small shops, random ones in large ones, and broken rules. And the
# product's own code, broken on purpose.
run_proof() {
    if [ "${1:-}" = mutants ]; then
        prepare_servers
        (cd "$root" && cargo run --quiet --locked -p proof --example prost-sim -- "$@" --folder "$target/mutants")
        return
    fi
    local quiet=--quiet
    if is_outdated "$target/release/examples/prost-sim" Cargo.toml Cargo.lock crates services proof; then quiet=; fi
    cd "$root" && exec cargo run ${quiet:+"$quiet"} --profile release --locked -p proof --example prost-sim -- "$@"
}

generate_usage() {
    cat <<'TEXT'
Rewrites every generated file from the code: the GraphQL schema, the AsyncAPI document, the pages in docs/reference,
the saga diagram, and the web app's types and queries. ./prost test fails while one of them is out of date.

Usage: ./prost generate
TEXT
}

# Each Rust file is written by the test that checks it. The web app's files are derived from the GraphQL schema.
run_generate() {
    local name
    case ${1:-} in
    '') ;;
    -h | --help) generate_usage && return ;;
    *) usage_error "unexpected argument $1" generate_usage ;;
    esac
    cd "$root"
    # --workspace selects the same features as ./prost test, so the two share their builds.
    UPDATE_SCHEMA=1 INSTA_UPDATE=always cargo test --quiet --workspace --locked --lib --bin prost \
        --test gateway --test document -- the_committed_ saga::tests::the_state_diagram >&2
    for name in $(web_with generate); do web_script "$name" generate >&2; done
}
