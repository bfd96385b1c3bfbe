#!/bin/sh
# Wraps rustc to leave test code unoptimised. A profile sets one level for a crate and its tests.
case " $* " in
*' opt-level=1 '*' --test '*)
    # Level 0 turns debug assertions on by default, and rust-embed needs the same setting in every crate.
    case "$*" in *debug-assertions=*) ;; *) set -- "$@" -C debug-assertions=off ;; esac
    set -- "$@" -C opt-level=0
    ;;
*' --crate-name prost '*' --crate-type bin '*' overflow-checks=on '*)
    # The `test` profile's binary. Tests start it thousands of times, and at a fixed address it needs no relocation.
    [ "$(uname -sm)" != 'Linux x86_64' ] || set -- "$@" -C relocation-model=static
    ;;
esac
exec "$@"
