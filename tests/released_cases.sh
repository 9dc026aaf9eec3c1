#!/usr/bin/env bash
# Runs the cases of the last release on today's kit and servers, after the upgrade step of CHANGELOG.md.
#   tests/released_cases.sh [SELECTION AND OPTIONS OF run_all.java]
# The runs are in .cache/released/runs/.
set -eu
cd "$(dirname "$0")/.."
release=52ed79ca
git cat-file -e "$release^{commit}" 2>/dev/null || { echo "$release is not in this clone: git fetch --unshallow" >&2; exit 3; }
own=.cache/released
mkdir -p "$own" && find "$own" -mindepth 1 -maxdepth 1 ! -name runs ! -name .cache -exec rm -rf {} +
git ls-files -z --cached --others --exclude-standard -- ':!cases' | { while IFS= read -r -d '' file; do [ ! -e "$file" ] || printf '%s\0' "$file"; done; } | tar --null -T - -c | tar -x -C "$own"
git archive "$release" cases | tar -x -m -C "$own"
cd "$own"
sed -i.old -f docs/upgrade.sed cases/*.java && rm cases/*.old
exec ./jbang run_all.java "$@"
