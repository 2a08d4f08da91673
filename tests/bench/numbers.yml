title: Numbers
about: 2 KB of output, counted
applies: everywhere
every: 60s
commands:
  seq: {argv: [/usr/bin/seq, "1", "539"], timeout: 20s, cap: 64K, read: {type: lines}}
facts: '{n: (.seq.value | length)}'
rules:
  - {when: '.n != 539', state: crit, say: '"only \(.n) lines"'}
ok: '"\(.n) lines"'
