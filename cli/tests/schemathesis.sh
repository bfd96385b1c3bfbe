#!/usr/bin/env bash
# Tests the REST APIs against their OpenAPI documents with Schemathesis: anonymously, as a shopper and as an admin, on a
# temporary shop. Fails on a server error, and on an undocumented status, content type or response body.
#
# Usage: cli/tests/schemathesis.sh BINARY [SCHEMATHESIS OPTIONS]
# The shop uses seven ports from PORT (default 18080). Needs Python 3.10 or later, curl and jq.
set -euo pipefail

version=4.32.5
binary=$(realpath -- "${1:?name the prost binary, such as target/debug/prost}")
shift
options=("$@")
port=${PORT:-18080}
# In the order of their ports.
services=(gateway products cart users orders payments analytics)

tool=${XDG_CACHE_HOME:-$HOME/.cache}/prost/schemathesis-$version
if [ ! -x "$tool/bin/schemathesis" ]; then
    python3 -m venv "$tool"
    "$tool/bin/pip" install --quiet --disable-pip-version-check "schemathesis==$version"
fi

scratch=$(mktemp -d)
chmod 755 "$scratch" # PostgreSQL runs as another user if this is root
cd "$scratch"
printf '[auth]\nauto-signup = false\n' >schemathesis.toml # or the anonymous caller would register
# Without the caller's settings, the shop knows no mail server, payment provider or collector, and no request can connect one.
prost() { env -i PATH="$PATH" HOME="$HOME" CONSOLE_CONNECTIONS=off "$binary" --data-dir "$scratch/shop" "$@"; }
trap 'prost reset --yes && rm -rf "$scratch"' EXIT
prost up --detach --port "$port" >/dev/null

# call SERVICE_INDEX PATH TOKEN BODY
call() { curl --silent --show-error --fail-with-body "http://127.0.0.1:$((port + $1))$2" ${3:+--oauth2-bearer "$3"} ${4:+--json "$4"}; }
log_in() { call 3 /login '' "{\"email\": \"$1@prost.example\", \"password\": \"$1-password\"}" | jq -r .token; }

# Gives the operations on orders and payments something to find.
place_order() {
    local product cart address='{"full_name": "Ada", "line1": "Weg 1", "city": "Bonn", "postal_code": "53111", "country_code": "DE"}'
    product=$(call 1 '/products?in_stock=true&limit=1' | jq '.items[0].id')
    cart=$(call 2 /cart/items "$1" "{\"product_id\": $product}" | jq '.cart_id // .id')
    call 4 /orders "$1" "{\"cart_id\": $cart, \"payment_method\": \"pm_card_visa\", \"shipping_address\": $address}" >/dev/null
}

failed=()
# run CALLER TOKEN SERVICE_INDEX [OPTIONS]
run() {
    echo "== ${services[$3]}, $1"
    # Starting or fetching an import and creating a webhook or an app are left out, because the shop would request generated URLs.
    # The 503 of /health/shop is intended.
    "$tool/bin/schemathesis" run "http://127.0.0.1:$((port + $3))/openapi.json" ${2:+--header "Authorization: Bearer $2"} \
        --checks not_a_server_error,status_code_conformance,content_type_conformance,response_schema_conformance \
        --exclude-path '/imports/{id}/start' --exclude-path /webhooks --exclude-path /woocommerce-fetches --exclude-path /shop-fetches \
        --exclude-path /apps --exclude-path '/app-replicas/{id}' --exclude-path /health/shop \
        --max-redirects 0 --max-examples 15 --phases examples,coverage,fuzzing \
        --suppress-health-check all --generation-database none --warnings off "${@:4}" "${options[@]}" ||
        failed+=("${services[$3]} ($1)")
}

shopper=$(log_in demo)
admin=$(log_in admin)
# These can end the caller's session, so they come last.
endings='^(POST /(logout|password|close-account|profile/.*/role)|DELETE /profile/.*)$'
for caller in anonymous shopper admin; do
    place_order "$shopper"
    for index in "${!services[@]}"; do run "$caller" "${!caller:-}" "$index" --exclude-name-regex "$endings"; done
done
for caller in anonymous shopper admin; do run "$caller" "${!caller:-}" 3 --include-name-regex "$endings"; done

[ ${#failed[@]} -eq 0 ] || { printf 'FAILED: %s\n' "${failed[@]}" && exit 1; }
echo PASSED
