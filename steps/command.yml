about: >-
  Run a program as root, without a shell. No boundary can allow this, so it always needs a permit.
  It has no rollback of its own. For what you do often, write a kind.
object: {name: '[PROGRAM, ARGUMENT...]', pattern: '/.+', help: 'an absolute path, then the arguments'}
verbs: [run]
does: {run: run}
default: run
params:
  expect: {pattern: '[0-9]|[1-9][0-9]|1[0-9][0-9]|2[0-4][0-9]|25[0-5]', help: 'the exit status; 0 by default'}

show: |
  ! names_access "${object##*/}" || show_access

# A command that cannot start has not begun, so its rollback steps must not run.
save: |
  if [ ! -f "$object" ] || [ ! -x "$object" ]; then
    refuse "the program is missing or not executable"
  fi

# The data is the list of words, each quoted for the shell.
apply: |
  eval "set -- $(cat "$dir/data")"
  status=0
  "$@" || status=$?
  [ "$status" = "${p_expect:-0}" ] || refuse "exit status $status"
