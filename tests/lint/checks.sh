#!/bin/sh
# No shipped check lacks what a check should have.
set -eu
checks=${OPSDECK_SRCDIR:-$(dirname "$0")/../..}/checks
if grep -E 'bin/grep, ' "$checks"/*/check.yml | grep -Ev 'grep, -[al]'; then
	echo 'FAIL: without -a, one NUL byte hides a whole file from grep'
	exit 1
fi
if grep -E 'bin/(docker|podman), (ps|events),.*(json|trunc|event=[a-z]*)]' "$checks"/*/check.yml; then
	echo 'FAIL: without a template, this prints the command lines or labels of barred containers'
	exit 1
fi
exec ./opsdeck check lint --dir "$checks"
