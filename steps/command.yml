about: >-
  Run a program as root, without a shell. No boundary can allow this, so it always needs a permit.
  It has no rollback of its own. For what you do often, write a step type.
object: {name: '[PROGRAM, ARGUMENT...]', pattern: '/.+', help: 'an absolute path, then the arguments'}
verbs: [run]
does: {run: run}
default: run
params:
  expect: {pattern: '[0-9]|[1-9][0-9]|1[0-9][0-9]|2[0-4][0-9]|25[0-5]', help: 'the exit status; 0 by default'}
facts:
  refusal:
    not-executable: the program is missing or not executable
    exit-status: exit status {status}
