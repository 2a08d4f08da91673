title: t
reason: r
runbook: x
expires: 1h
steps:
  - {file: /etc/x, hosts: [a, b], content: "x\n", mode: "0440", owner: root}
  - {file: /etc/y, host: a, content_base64: AAEC}
  - {file: /etc/z, host: a, from_reference: refs/a/z}
  - {reference: refs/a/p, do: remove}
  - {command: [/bin/x, -y], host: a, timeout: 5s, expect: 1}
  - {unit: n.service, do: reload, host: a}
verify:
  - {check: c, host: a}
  - {command: [/b], host: a}
rollback: [{command: [/b], host: a, undoes: b}]
