about: >-
  Keep a secret on the host under a name. Where the content of a file step has [secret:NAME], the
  host writes its value. generate makes one unless it exists, and rotate a new one. take reads it
  from a file there. fetch asks the approver, or runs their own command. The host keeps all earlier values.
object: {name: NAME, pattern: '[a-z][a-z0-9_-]{0,63}', help: 'a name of small letters, digits, _ and -'}
verbs: [generate, rotate, take, fetch]
as_root: [rotate, take, fetch]
params:
  length: {pattern: '1[6-9]|[2-9][0-9]|1[01][0-9]|12[0-8]', help: 'of a new value, from 16 to 128 letters and digits; 32 by default'}
  from: {pattern: '/.+', help: 'for take: the absolute path of the file'}
  variable: {pattern: '[A-Za-z_][A-Za-z0-9_.-]*', help: 'for take: the name before = or : in its line'}
facts:
  note:
    new-secret: a new secret
    exists: it exists, and stays as it is
    typed-in: you type it when you approve, unless ~/.config/opsdeck/secrets.yml has a command for it
    written-into: it was written into {path}
  warn:
    new-value: it gets a new value; only files that a later step writes get that
  rollback:
    secret-removed: the new secret is removed
    value-back: it has its present value again
  refusal:
    source-unusable: '{file} is not a plain file, or the boundary bars it'
    source-behind-link: '{file} is reached through a link: use the real path'
    variable-missing: '{file} does not set {variable}'
    several-values: '{file} has several values for {variable}'
    value-not-plain: 'its value has a quote, \, $ or a comment: use fetch'
    take-params: take needs the params 'from' and 'variable', which no other verb accepts
    unknown-secret: 'this host has no such secret: generate or take it first'
    empty-value: its value is empty
