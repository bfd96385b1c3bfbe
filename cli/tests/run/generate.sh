# shellcheck shell=bash
# `./prost generate`. Read by ./prost, whose functions and variables it uses.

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
