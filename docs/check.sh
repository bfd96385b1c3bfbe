#!/usr/bin/env bash
# Builds the manual into target/book, and checks its contents, links and paths offline. Needs mdbook and lychee on PATH.
set -euo pipefail
cd "$(dirname -- "$0")/.."

status=0
fail() {
    printf 'docs: %s\n' "$1" >&2
    status=1
}
check_links() { lychee --offline --include-fragments --no-progress "$@" || status=1; }

for tool in git mdbook lychee; do command -v "$tool" >/dev/null || fail "$tool is not on PATH"; done
[ "$status" -eq 0 ] || exit 1

while read -r page; do
    grep -qF "(${page#docs/})" docs/SUMMARY.md || fail "$page is not in docs/SUMMARY.md"
done < <(find docs -name '*.md' ! -name SUMMARY.md)
for page in docs/adr/[0-9]*.md; do
    grep -qF "(${page##*/})" docs/adr/README.md || fail "$page is not in docs/adr/README.md"
done

# mdBook only warns of text that it takes for an HTML tag, and hides it.
warnings=$(MDBOOK_LOG=warn mdbook build docs 2>&1) || status=1
[ -z "$warnings" ] || fail "$warnings"
check_links --exclude-path '404\.html' 'target/book/**/*.html'

# The template of the error codes has the links of the page that it becomes.
check_links --files-from - < <(git ls-files -co --exclude-standard '*.md' ':!cli/commands/src/reference')

# Pages that code names. Released migrations and snapshots keep the paths of their time.
git grep -IhoE 'docs/[A-Za-z0-9/-]+\.md(#[a-z0-9_-]+)?' -- ':!*/migrations/*' ':!cli/tests/release' |
    sort -u | sed 's|.*|[&](/&)|' >target/named-pages.md
check_links --root-dir "$PWD" target/named-pages.md

# The book is read without the sources, so pages name source files instead of linking to them.
while IFS=: read -r page path; do
    [ -e "$path" ] || fail "$page names $path, which does not exist"
done < <(git grep -oE '[`](cli|crates|deploy|examples|gateway|modules|proof|services|web)/[a-z][A-Za-z0-9_./-]*[`]' -- 'docs/*.md' ':(glob)*.md' |
    tr -d '`' | grep -vE 'NAME|PRODUCER|LANGUAGE|web/dist')

exit "$status"
