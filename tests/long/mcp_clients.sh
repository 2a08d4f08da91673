#!/bin/sh
# mcp_clients.sh BUILD_DIR: the MCP Inspector and both TypeScript SDKs, from npm, use every tool of `opsdeck agent mcp`,
# directly and over an SSH key with a forced command. The catalogue's check `mcp` tries that key too.
set -eu
OPSDECK_SRCDIR=$(cd "$(dirname "$0")/../.." && pwd)
home=$HOME
cd "${1:?usage: $0 BUILD_DIR}"
# shellcheck source=tests/tools/program.sh
. "$OPSDECK_SRCDIR/tests/tools/program.sh"
clean_up() { [ ! -d "$tmp/sshd" ] || "$src/tests/lab/loopback" stop "$tmp/sshd"; }

mcp=@modelcontextprotocol
command -v npm >/dev/null || "$src/tests/packages" npm || exit 77
HOME=$home npm install --prefix "$tmp/node" --silent --no-audit --no-fund \
	node@22 $mcp/inspector@2.12 $mcp/client@2.6 $mcp/sdk@1.32 || {
	echo "skipped: npm cannot install the clients"
	exit 77
}
cp "$src/tests/long/mcp_clients.mjs" "$tmp/node"
export PATH="$tmp/node/node_modules/.bin:$PATH" MCP_INSPECTOR_SECRET_STORE=memory

LOOPBACK_EXTRA="SetEnv HOME=$tmp" "$src/tests/lab/loopback" 1 "$tmp/sshd"
sed -i "s|^|restrict,command=\"$tmp/direct\" |" "$tmp/sshd/authorized_keys"
printf '#!/bin/sh\nexec %s\n' "env OPSDECK_DATADIR=$tmp/data $opsdeck agent mcp --agent luna --repo $tmp/ops" >"$tmp/direct"
printf '#!/bin/sh\nexec %s\n' "ssh -T -F $tmp/sshd/ssh_config h000" >"$tmp/forced"
chmod +x "$tmp/direct" "$tmp/forced"

git init -q -b main "$tmp/ops"
cd "$tmp/ops"
mkdir checks "$tmp/box"
cp -r "$src/checks/files" "$src/checks/mcp" checks
echo "logs: log $tmp/app.log" >>checks/files/check.yml
echo motd >"$tmp/app.log"
mkdir boundary
echo "inspect log $tmp/app.log" >boundary/a
cat >fleet.yml <<END
estate: clients
hosts:
  a:
    transport: local
    tags: [mcp]
    scratch_dir: $tmp/box
    params:
      mcp:
        - {name: opsdeck, key: $tmp/sshd/key, user: $(id -un), port: $(cut -f 3 "$tmp/sshd/hosts.tsv"),
           host: 127.0.0.1, known_hosts: $tmp/sshd/known_hosts, tools: [briefing, propose]}
END
git add -A && git commit -qm "an estate"
echo Welcome >"$tmp/box/motd"
adopt >/dev/null
"$opsdeck" sweep >/dev/null
echo edited >"$tmp/box/motd"
"$opsdeck" sweep >/dev/null

step="the check mcp"
has "$("$opsdeck" status '*' mcp --only ok)" "1 server answers, 15 tools"
for step in direct forced; do
	echo "$step:"
	node "$tmp/node/mcp_clients.mjs" "$tmp/$step" || fail "a client failed"
done
