#!/bin/sh
# rustdoc for `cargo test --doc`: skips the crates that have no fenced example. Selecting crates with -p would change the
# features of their dependencies, and compile those again.
grep -rqE --include='*.rs' '```|~~~|doc *= *include_str' "${CARGO_MANIFEST_DIR:-.}"
[ $? -eq 1 ] || exec rustdoc "$@"
