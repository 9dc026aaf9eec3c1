#!/usr/bin/env bash
# Makes docs/red-case.png, the picture of the README: the report of a case that finds a bug of PostgreSQL 12.3.
# Needs Chromium.
set -eu
cd "$(dirname "$0")/../.."
./jbang run_all.java 501 --target postgres@12.6.0 # passes, so that the report marks the failure as new
./jbang run_all.java 501 --target postgres@12.3.0 --seed 424113256 && { echo "the case found nothing"; exit 1; }
report=$(cd runs/latest && pwd -P)/report.html
chromium --headless --no-sandbox --hide-scrollbars --window-size=1100,930 --virtual-time-budget=3000 \
  --screenshot="$PWD/docs/red-case.png" "file://$report"
