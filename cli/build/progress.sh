# shellcheck shell=bash
# Progress of the first build. Read by ../../prost, whose functions and variables it uses.

# Reads cargo's JSON messages, and prints the share that is done and the time that is left.
#
# crates.txt has each crate's share of the work, so the estimate follows this machine's speed. A crate that is not
# listed counts as nothing, so an outdated list only makes the estimate less exact.
show_progress() {
    local shares line name share total=0 finished=0 reused=0 begin='' shown=$SECONDS
    shares=$'\n'$(grep -v '^#' "$root/cli/build/crates.txt")$'\n'
    while read -r name share; do total=$((total + ${share:-0})); done <<<"$shares"
    while IFS= read -r line; do
        [[ $line = '{"reason":"compiler-artifact"'* && $line != *'"kind":["custom-build"]'* ]] || continue
        # Downloads come first, and say nothing about the speed of compiling.
        : "${begin:=$SECONDS}"
        # A package id ends in #NAME@VERSION, or in /NAME#VERSION.
        [[ $line =~ \#([A-Za-z0-9_-]+)@ || $line =~ /([A-Za-z0-9_-]+)\# ]] || continue
        name=${BASH_REMATCH[1]}
        [[ $shares =~ $'\n'$name\ ([0-9]+) ]] || continue
        share=${BASH_REMATCH[1]}
        shares=${shares/$'\n'"$name $share"$'\n'/$'\n'}
        finished=$((finished + share))
        [[ $line != *'"fresh":true'* ]] || reused=$((reused + share))
        if [ $((SECONDS - shown)) -ge 20 ] && [ "$finished" -gt "$reused" ]; then
            shown=$SECONDS
            say "$((100 * finished / total))% built$(time_left $((SECONDS - begin)) $((finished - reused)) $((total - finished)))"
        fi
    done
}

# Takes the seconds so far, the work done in them, and the work that is left. Prints nothing while that is a guess.
time_left() {
    [ $(($2 * 6)) -ge "$3" ] || return 0
    local minutes=$((($1 * $3 / $2 + 30) / 60))
    if [ "$minutes" -le 1 ]; then printf ', about a minute left'; else printf ', about %d minutes left' "$minutes"; fi
}
