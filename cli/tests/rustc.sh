#!/bin/sh
# Wraps rustc to leave test code unoptimised. A profile sets one level for a crate and its tests.
case " $* " in
*' opt-level=1 '*' --test '*)
    # Level 0 turns debug assertions on by default, and rust-embed needs the same setting in every crate.
    case "$*" in *debug-assertions=*) ;; *) set -- "$@" -C debug-assertions=off ;; esac
    set -- "$@" -C opt-level=0
    ;;
esac
case " $* " in
*' --test '* | *' --crate-name prost '*' --crate-type bin '*' overflow-checks=on '*)
    # Tests and the `test` profile's binary start thousands of times, and at a fixed address they need no relocation.
    [ "$(uname -sm)" != 'Linux x86_64' ] || set -- "$@" -C relocation-model=static
    ;;
esac
exec "$@"
