#!/bin/sh
# --help fits a screen of 80x24.
set -eu
./opsdeck --help | awk 'length > 80 || NR > 23 { print "--help does not fit: " $0; bad = 1 } END { exit bad || !NR }'
