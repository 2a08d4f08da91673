#!/bin/sh
# The table of all checks in checks/README.md, made anew:  sh checks/table.sh OPSDECK [--check]
# With --check nothing is written: says whether each row of the table is true. A new check needs no row
# before the next release. Only --check reads what stands between the marks, so a conflict in there is
# settled by running this.
set -eu
opsdeck=$(cd "$(dirname "$1")" && pwd)/$(basename "$1")
cd "$(dirname "$0")"
begin='<!-- table: made by checks/table.sh -->'
end='<!-- end of the table -->'
new=$(mktemp)
trap 'rm -f "$new"' EXIT
awk -v mark="$begin" '{ print } $0 == mark { exit }' README.md >"$new"
"$opsdeck" check table --dir "$PWD" >>"$new"
awk -v mark="$end" '$0 == mark { on = 1 } on' README.md >>"$new"
if [ "${2:-}" = --check ]; then
	if grep -vxFf "$new" README.md; then
		echo "checks/README.md: these rows are not current: run make update-table"
		exit 1
	fi
else
	cat "$new" >README.md
fi
