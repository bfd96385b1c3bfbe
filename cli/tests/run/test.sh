# shellcheck shell=bash
# `./prost test`. Read by ./prost, whose functions and variables it uses.

# No test may reach a real provider, mail server, bucket or alert receiver.
unset "${!STRIPE_@}" "${!PAYPAL_@}" "${!BACKUP_@}" SMTP_URL IMAGES_TO ALERT_URL

export RUSTC_WRAPPER=${RUSTC_WRAPPER:-$root/cli/tests/rustc.sh}
test_profile=${TEST_PROFILE:-dev}

test_usage() {
    cat <<'TEXT'
Runs the basic tests: unit and contract tests, the services on PostgreSQL, a checkout over RabbitMQ, a crash,
authorisation and a purchase in the browser. Installs what they need, and starts and stops their servers.

Usage: ./prost test [--extended | --quick]

Options:
  --extended  Run all other tests and checks instead
  --quick     Run only the unit tests, which need no server

Environment:
  CHROMIUM       The browser to use [default: the first one on the path]
  EXHAUSTIVE     true runs every case of the tests that take a sample
  TEST_DATA_DIR  The folder for the test servers' data [default: in /dev/shm if it has room, or else in target]
  TEST_PROFILE   dev reuses the build of ./prost up; test checks overflows, and rebuilds faster [default: dev]
TEXT
}

summary=()
failures=0
# Arguments that leave out the Rust tests whose tools are missing.
skipped=(--)
# The folder that use_memory created.
memory_folder=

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

passed_so_far() { [ "$failures" -eq 0 ]; }

# Reports that the tool $1 could not be installed, which fails in CI. Skips the Rust tests that further arguments name.
missing() {
    local name
    summary+=("$(printf '%-8s %7s  %s' 'NOT RUN' '' "the tests that need $1: install it, or give ./prost micromamba and sudo")")
    [ "${CI:-}" != true ] || failures=$((failures + 1))
    for name in "${@:2}"; do skipped+=(--skip "$name"); done
}

# The Rust tests of the extended tier, as a nextest filter.
extended_filter() { grep -vE '^(#|$)' "$root/cli/tests/extended.txt" | sed 's/.*/(&)/' | paste -sd '|' -; }

# nextest reads .config/nextest.toml, which has the timeouts and the limits on parallel tests.
rust_tests() (
    local threads=$((4 * $(getconf _NPROCESSORS_ONLN) + 1))
    # Most tests spend much of their time waiting. More than 16 could use up the shared PostgreSQL's connections.
    cd "$root" && NEXTEST_TEST_THREADS=$((threads < 16 ? threads : 16)) \
        cargo nextest run --cargo-profile "$test_profile" --workspace --locked "$@"
)

# Call it in a subshell. Only --workspace selects the same features as ./prost up.
cargo_test() { cd "$root" && use_huge_pages && exec cargo test --profile "$test_profile" --workspace --locked "$@"; }

doc_tests() (RUSTDOC=$root/cli/tests/rustdoc.sh cargo_test --doc --quiet)

dependency_checks() (cd "$root" && cargo-deny --log-level error check --hide-inclusion-graph licenses bans sources)

# Runs `npm run` in the folder $1, with the further arguments.
npm_run() (need_node && cd "$root/$1" && install_web && "${npm[@]}" run --silent "${@:2}")

browser_tests() { PROST=$binary SHOPS_DIR=$scratch npm_run web/shop test:browser -- "$@"; }

clean_up() {
    local job
    # Background jobs, if a failure or Ctrl-C came before their end.
    for job in $(jobs -rp); do kill "$job" 2>/dev/null || true; done
    [ ! -x "$binary" ] || remove_servers
    [ -z "$memory_folder" ] || rm -rf "$memory_folder" || say "$memory_folder could not be removed"
}

# The servers that the tests started and left for each other, and the shops of tests that were cut off.
remove_servers() {
    local folder
    "$binary" servers remove "$TESTKIT_DIR" >&2 || say "the servers in $TESTKIT_DIR could not be removed"
    for folder in "$scratch"/*; do
        [ ! -d "$folder" ] || "$binary" --data-dir "$folder" reset --yes >&2 || say "$folder could not be removed"
    done
}

# Each test copies and deletes a database of several hundred files. Tests kill processes but never the machine, so memory
# will do if it has room for $1 GB and may hold programs.
use_memory() {
    [ -z "${TEST_DATA_DIR:-}" ] || return 0
    [ "$(df -Pk /dev/shm 2>/dev/null | awk -v gb="$1" 'NR == 2 { print ($4 > gb * 1000000) }')" = 1 ] || return 0
    ! grep -q ' /dev/shm .*noexec' /proc/mounts || return 0
    memory_folder=$(mktemp -d /dev/shm/test.XXX) || return 0
    # PostgreSQL runs as another user.
    chmod 1777 "$memory_folder"
    export TEST_DATA_DIR=$memory_folder TMPDIR=$memory_folder
}

use_test_servers() {
    binary=$target/debug/prost
    scratch=${TEST_DATA_DIR:-$target}/test-shops
    export TESTKIT_DIR=${TEST_DATA_DIR:-$target}/test-servers
    trap clean_up EXIT
}

# After ./prost up the pages are built, but the packages for tests are missing.
build_web_for_tests() (build_web --include=dev && need_node && cd "$root/web/shop" && install_web)

# The second build embeds web parts that were finished after the first had begun. The first fails if it read them while
# they were being replaced.
finish_test_build() {
    wait "$1" || true
    (cargo_test --no-run --quiet "${@:2}")
}

# Builds the web parts, the binary and the tests, and installs the servers. The function $1 runs beside the compiler, and
# further arguments select cargo's targets.
prepare_tests() {
    use_test_servers
    (cargo_test --no-run "${@:2}") >&2 &
    local build=$!
    step "installing Chromium" need_chromium
    passed_so_far || say "install Chromium or Chrome, or name its program in CHROMIUM"
    step "installing Python" need_apt python3
    step "building the web parts" build_web_for_tests
    passed_so_far && "$1"
    passed_so_far && step "building the tests" finish_test_build "$build" "${@:2}"
    passed_so_far && step "installing PostgreSQL, RabbitMQ and Redis" "$binary" servers install
    passed_so_far
}

# Downloads leave the cores idle, unless the compiler runs beside them. The steps that need these programs install them
# too, and report any failure.
install_ahead() (
    [ ! -x "$binary" ] || "$binary" servers install
    if [ "${CI:-}" = true ]; then
        extended_tools
        need_cargo_deny
        need_actionlint
        need_chart_tools
        need_book_tools
    fi
    return 0
)

basic_checks() {
    step "web unit tests" npm_run web/shop unit
    step "installing programs for later steps" install_ahead
}

basic_tier() {
    use_memory 3
    prepare_tests basic_checks --tests || return 0
    step "Rust tests" rust_tests --tests -E "not ($(extended_filter))"
    step "browser tests" browser_tests
}

extended_tools() {
    need_compose || missing "Docker Compose" deploy::file:: deploy::shop::
    # Not with apt, whose package starts a web server.
    need_conda caddy caddy '>=2.6' || missing Caddy a_shop_works_behind_caddy
    need_conda weed seaweedfs =4.18 || missing SeaweedFS ::s3_
    need_apt age || missing age age_tool_
    need_pgbouncer || missing PgBouncer connecting::pgbouncer_
    command -v systemd-analyze >/dev/null || missing systemd systemd_accepts_the_unit
    need_apt curl && need_apt jq
}

# Runs the step that follows $2, if the command $2 provides the tool $1.
step_with() { if $2; then step "${@:3}"; else missing "$1"; fi; }

extended_checks() {
    # These use the time that the downloads and the other checks leave idle.
    web_checks >"$target/web-checks.log" 2>&1 &
    web_checks_job=$!
    npm_run examples test >&2 &
    local examples=$!
    step "installing tools" extended_tools
    step_with cargo-deny need_cargo_deny "licences and sources of dependencies" dependency_checks
    step_with actionlint need_actionlint "GitHub workflows" actionlint "$root"/.github/workflows/*.yml
    step_with "Helm or promtool" need_chart_tools "Helm chart and alerts" "$chart_python" "$root/deploy/helm/tests/check.py"
    step_with "mdBook or lychee" need_book_tools "the manual and its links" "$root/docs/check.sh"
    step "examples: types, lint and tests" wait "$examples"
}

# These have no deadline, so at the lowest priority they can use the time in which tests wait.
web_checks() (
    need_node && cd "$root/web/shop" || return
    local script status=0
    for script in types lint; do nice -n 19 "${npm[@]}" run --silent "$script" || status=1; done
    return "$status"
)

# These have no deadline either. They start after the Rust tests, which would otherwise wait for cargo's lock.
cargo_checks() (
    # The Bash of macOS has no BASHPID.
    sh -c 'renice -n 19 -p "$PPID"' >/dev/null
    local status=0
    doc_tests || status=1
    openapi_tests || status=1
    return "$status"
)

# Waits for the job $1, and prints its log $2.
finish_job() {
    local status=0
    wait "$1" || status=$?
    cat "$2"
    return "$status"
}

extended_tier() {
    local timed='package(cli) & test(/^security::limits::a_(flood_of_logins|login_takes)/)' web_checks_job
    use_memory 8
    # `--tests` would leave out the last two, even if they are named too.
    local targets=(--test end_to_end --test services --test infrastructure --test proof)
    prepare_tests extended_checks "${targets[@]}" --examples || return 0
    step "Rust tests" rust_tests "${targets[@]}" -E "($(extended_filter)) - ($timed)" "${skipped[@]}"
    cargo_checks >"$target/cargo-checks.log" 2>&1 &
    local cargo_checks_job=$!
    step "browser tests" browser_tests --extended
    step "documentation tests and OpenAPI documents" finish_job "$cargo_checks_job" "$target/cargo-checks.log"
    step "web types and lint" finish_job "$web_checks_job" "$target/web-checks.log"
    # Last, when nothing else runs.
    step "Rust tests that compare response times" rust_tests --test end_to_end -E "$timed"
}

unit_tests() { step "unit tests" rust_tests --lib --bins -- --skip the_committed_schema_files; }

usage_error() {
    printf 'error: %s\n' "$1" >&2
    "$2" >&2
    exit 2
}

run_test() {
    local begin=$SECONDS tier
    case $* in
    '') tier=basic_tier ;;
    --extended) tier=extended_tier ;;
    --quick) tier=unit_tests ;;
    -h | --help) test_usage && return ;;
    *) usage_error "unexpected argument $*" test_usage ;;
    esac
    [[ $test_profile =~ ^(dev|test)$ ]] || usage_error "TEST_PROFILE must be dev or test, not $test_profile" test_usage
    need_nextest || die "cargo-nextest is missing and could not be installed" "See the errors above, or https://nexte.st"
    "$tier"
    printf '%s\n' "${summary[@]}"
    if ! passed_so_far; then
        printf 'FAILED after %d s\n' $((SECONDS - begin))
        return 1
    fi
    printf 'PASSED in %d s\n' $((SECONDS - begin))
}
