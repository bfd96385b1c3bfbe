#!/bin/sh
# Wraps rustc to leave test code unoptimised. A profile sets one level for a crate and its tests.
case " $* " in
*' opt-level=1 '*' --test '*) exec "$@" -C opt-level=0 ;;
*) exec "$@" ;;
esac
