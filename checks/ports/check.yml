title: Open ports
about: >
  The open ports, each with protocol, scope and program, compared with refs/HOST/ports. The scope is
  loopback (only this host), link (only this network), any (all addresses), or a single address. The
  program is "-" if ss cannot name it, as for ports of the kernel. Ports that the kernel picks at random
  are called "ephemeral"; a program's second such TCP port is "ephemeral-2", so a new one is still drift.
  The loopback ports of Proxmox VE consoles and migrations are left out.
system: Open ports
list: 1
applies: {tags: [linux]}
every: 5m
verify: {within: 30s, stays: 10s}
commands:
  ss:
    argv: [/usr/bin/ss, -tulpnH]
    sudo: true
    present: /usr/bin/ss
    read: {type: table, columns: [net, state, recv, send, local, peer, process]}
  # RHEL and its like.
  sbin:
    argv: [/usr/sbin/ss, -tulpnH]
    sudo: true
    present: /usr/sbin/ss
    read: {type: table, columns: [net, state, recv, send, local, peer, process]}
  # ss prints the names of programs as they are, so any account can add lines to the output above, but not to this.
  sockets:
    argv: [/usr/bin/ss, -tulnH]
    sudo: true
    present: /usr/bin/ss
    optional: true
    read: {type: table, columns: [net, state, recv, send, local, peer]}
  sbin_sockets:
    argv: [/usr/sbin/ss, -tulnH]
    sudo: true
    present: /usr/sbin/ss
    optional: true
    read: {type: table, columns: [net, state, recv, send, local, peer]}
facts: |
  def scope: if any(startswith("127.", "::ffff:127."); .) or . == "::1" then "loopback"
    elif IN("*", "0.0.0.0", "::") then "any" elif startswith("fe80:") then "link" else . end;
  # users:(("nginx",pid=74,fd=5),("nginx",pid=73,fd=5))
  def programs: split("\",pid=") | [.[:-1][] | split("\"") | last] | unique | if . == [] then "-" else join(",") end;
  def is_random: (.port | num) as $port
    | if .net == "udp" then $port >= 32768
        or ($port >= 512 and $port < 1024 and any(.program | startswith("rpc.statd", "rpcbind"); .))
      # These programs listen on configured ports, never on random ones.
      else $port >= 32768 and $port <= 60999 and (.program | split(",") | . == . - ["sshd", "sshd-session", "systemd",
        "docker-proxy", "conmon", "rootlessport", "nginx", "apache2", "httpd", "caddy", "haproxy"]) end;
  # Proxmox VE's ranges for consoles, migration and SPICE. Any program can take these names, so only loopback is exempt.
  def is_proxmox_session: .net == "tcp" and .scope == "loopback" and ((.port | num) as $port
    | any(.program | split(",")[];
        if $port >= 5900 and $port <= 5999 then IN("termproxy", "vncterm") or startswith("task UPID:")
        elif $port >= 60000 and $port <= 60050 then . == "kvm"
        else $port >= 61000 and $port <= 61999 and IN("kvm", "spiceterm") end));
  def name_random: map(select(is_random | not))
    + [map(select(is_random)) | group_by([.net, .scope, .program])[] | to_entries[]
       | .value + {port: (if .key == 0 or .value.net == "udp" then "ephemeral" else "ephemeral-\(.key + 1)" end)}];
  # Children hold their parent's socket only while they work, as those of Postfix do, and so does a service that systemd
  # starts on demand. So the reference's list of programs stands for any list that is part of it, or that includes it.
  # This holds only for fixed ports. Otherwise a new random port could pass for a known one.
  def as_in($reference): . as $socket | (.program | split(",")) as $programs
    | . + {program: (($reference[] | select(length > 3 and .[:3] == [$socket.net, $socket.scope, $socket.port]) | .[3:] | join(" ")
        | select(split(",") | . - $programs == [] or $programs - . == [])) // .program)};
  def is_socket: (.net | length) >= 3 and (.state | IN("LISTEN", "UNCONN")) and (.recv | num) != null;
  (.sockets.value // .sbin_sockets.value
   | if . then map({key: "\(.net) \(.local)", value: true}) | from_entries else null end) as $real
  | [.reference | list[].entry | words] as $reference
  | {open: [.ss.value // .sbin.value | list[] | select(is_socket and ($real == null or $real["\(.net) \(.local)"]))
     | (.local | split(":")) as $local
     | {net, scope: ($local[:-1] | join(":") | split("%")[0] | ltrimstr("[") | rtrimstr("]") | scope),
        port: ($local | last), program: (.process // "" | programs)} | select(is_proxmox_session | not)]
     | map(as_in($reference)) | unique | name_random | unique}
ok: >
  "\(.open | length | count_text("open port"; "open ports")) as in the reference, "
  + "\([.open[] | select(.scope != "loopback")] | length) open to the network"
metrics:
  - {name: listeners, unit: count, value: .open | length}
detect: {paths: [/usr/bin/ss, /usr/sbin/ss]}
baseline:
  type: lines
  from: '[.open[] | "\(.net) \(.scope) \(.port) \(.program)"]'
  follows:
    "compose * *": "* docker-proxy"
    "container st* *": "* docker-proxy"
    "unit st* *": "*"
    "file * /etc/*": "*"
    "path * /etc/*": "*"
    "package install *": "+*"
    "package remove *": "-*"
