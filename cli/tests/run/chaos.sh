# shellcheck shell=bash
# `./prost chaos` and `./prost proof`. Read by ./prost, whose functions and variables it uses.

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

# Runs one of the end-to-end tests of chaos, whose length the environment says.
chaos_test() (cargo_test --quiet --test end_to_end -- --exact --nocapture "faults::chaos::$1")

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

Usage: ./prost chaos cluster [rabbitmq|failover|upgrade|split|backup] [OPTIONS]

  rabbitmq  Three RabbitMQ nodes; a queue leader and the connected node are killed in turn
  failover  The PostgreSQL primary is killed, and its synchronous standby is promoted
  upgrade   Two replicas of every service behind HAProxy are upgraded one by one from the last release
  split     Orders runs on a PostgreSQL cluster of its own
  backup    A shop with continuous backup is killed repeatedly, lost and restored, on both transports

Without a name, all five run.

Options:
  --release          Use the fully optimised build
  --old-binary FILE  Binary to upgrade from [default: the last release, built once from the Git history]

Progress goes to stderr and the result to stdout. SHOP_LOG=warn shows the services' logs. The exit code is 1 if a test fails.
TEXT
}

# Release 0.6.0.
last_release=d724cf54a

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
    local scenarios=(rabbitmq failover upgrade split backup) ended=0 optimised=
    local -x CHAOS_CLUSTER='' CHAOS_OLD_BINARY='' CHAOS_HAPROXY=''
    while [ $# -gt 0 ]; do
        case $1 in
        -h | --help) cluster_usage && return ;;
        rabbitmq | failover | upgrade | split | backup)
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
    use_test_servers
    (cargo_test --no-run --test end_to_end) >&2
    "$binary" servers install >&2
}

proof_usage() {
    cat <<'TEXT'
Checks in a model of the checkout that no order is lost, duplicated or oversold. The first run makes an optimised build.

Usage: ./prost proof COMMAND [OPTIONS]

  explore   Explore every interleaving of events in small shops
  simulate  Simulate large shops with random events
  seed      Replay one seed
  mistakes  Inject each known bug into the model, and report whether the simulation detects it
  mutants   Apply mutation patches to the production code, and report whether their tests fail

Each command lists its options with --help.
TEXT
}

run_proof() {
    case ${1:---help} in -h | --help) proof_usage && return ;; esac
    if [ "${1:-}" = mutants ]; then
        prepare_servers
        (cd "$root" && cargo run --quiet --locked -p proof --example prost-sim -- "$@" --folder "$target/mutants")
        return
    fi
    local quiet=--quiet
    if is_outdated "$target/release/examples/prost-sim" Cargo.toml Cargo.lock crates services modules proof; then quiet=; fi
    cd "$root" && exec cargo run ${quiet:+"$quiet"} --profile release --locked -p proof --example prost-sim -- "$@"
}
