title: Open ports
about: >
  The open ports, each with protocol, scope and program, compared with refs/HOST/ports. The scope is
  loopback (only this host), link (only this network), any (all addresses), or a single address. The
  program is "-" if ss cannot name it, as for ports of the kernel.
system: Open ports
list: 1
applies: {tags: [linux]}
every: 60s
verify: {within: 30s, stays: 10s}
commands:
  ss:
    argv: [/usr/bin/ss, -tulpnH]
    sudo: true
    present: /usr/bin/ss
    read: {kind: table, columns: [net, state, recv, send, local, peer, process]}
  # RHEL and its like.
  sbin:
    argv: [/usr/sbin/ss, -tulpnH]
    sudo: true
    present: /usr/sbin/ss
    read: {kind: table, columns: [net, state, recv, send, local, peer, process]}
facts: |
  def scope: if any(startswith("127.", "::ffff:127."); .) or . == "::1" then "loopback"
    elif IN("*", "0.0.0.0", "::") then "any" elif startswith("fe80:") then "link" else . end;
  # users:(("nginx",pid=74,fd=5),("nginx",pid=73,fd=5))
  def programs: split("\",pid=") | [.[:-1][] | split("\"") | last] | unique | if . == [] then "-" else join(",") end;
  {open: [.ss.value // .sbin.value | list[] | (.local | split(":")) as $local
     | {net, scope: ($local[:-1] | join(":") | split("%")[0] | ltrimstr("[") | rtrimstr("]") | scope),
        port: (if .net == "udp" and ($local | last | num) >= 32768 then "ephemeral" else $local | last end),
        program: (.process // "" | programs)}] | unique}
ok: >
  "\(.open | length | count_text("open port"; "open ports")) as in the reference, "
  + "\([.open[] | select(.scope != "loopback")] | length) open to the network"
metrics:
  - {name: listeners, unit: count, value: .open | length}
detect: {paths: [/usr/bin/ss, /usr/sbin/ss]}
baseline:
  kind: lines
  from: '[.open[] | "\(.net) \(.scope) \(.port) \(.program)"]'
