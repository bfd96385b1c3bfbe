# shellcheck shell=bash
# `./prost generate`. Read by ./prost, whose functions and variables it uses.

generate_usage() {
    cat <<'TEXT'
Rewrites every generated file from the code: the GraphQL schema, the OpenAPI and AsyncAPI documents, the pages in
docs/reference, each schema.sql, the saga diagram, and the web app's types and queries. A test fails while one of them
is out of date.

Usage: ./prost generate
TEXT
}

# The generator's feature compiles the client crates a second time.
openapi_tests() (cargo_test --quiet --features openapi-documents/describe --test openapi)

# Each Rust file is written by the test that checks it. The web app's files are derived from the GraphQL schema.
run_generate() {
    case ${1:-} in
    '') ;;
    -h | --help) generate_usage && return ;;
    *) usage_error "unexpected argument $1" generate_usage ;;
    esac
    use_test_servers
    # First, because the binary embeds these documents, and other files are derived from them.
    UPDATE_SCHEMA=1 openapi_tests >&2
    (UPDATE_SCHEMA=1 INSTA_UPDATE=always cargo_test --quiet --tests \
        -- the_committed_ saga::tests::the_state_diagram) >&2
    npm_run web/shop generate >&2
}
