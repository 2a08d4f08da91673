#!/bin/sh
# ping.sh [NODE...]: print "NAME answers" or "NAME silent" for nodes that are said to be online.
#
# "Online" means only that a node reaches the coordination server. So ping the named nodes, and the
# first of the peers on standard input that is online. The hosts thus form a ring, which tests each
# of them with one ping, and does not raise an alarm on every host for one that is cut off.
read -r _ peers

# Print the name and address of each node to ping. The fields of a peer are indented by six blanks.
choose_nodes() {
	tailscale status --json | NODES=$* PEERS=$peers awk -F '"' '
		# Only the DNS name is unique, so a host name counts only if no node has that name.
		function choose(word,    node) {
			node = (word in by_name) ? by_name[word] : by_host[word]
			if (!(node in online))
				return 0
			if (!chosen[node]++)
				print node, online[node]
			return 1
		}
		/^      "HostName":/ { host = tolower($4) }
		/^      "DNSName":/ {
			name = full_name = tolower($4)
			sub(/[.].*/, "", name)
			sub(/[.]$/, "", full_name)
			by_name[name] = by_name[full_name] = by_host[host] = name
			address = ""
		}
		/^      "TailscaleIPs": \[$/ { getline; address = $2; by_name[address] = name }
		/^      "Online": true/ && name ~ /^[a-z0-9-]+$/ && address ~ /^[0-9a-f.:]+$/ { online[name] = address }
		END {
			n = split(tolower(ENVIRON["NODES"]), words, " ")
			for (i = 1; i <= n; i++)
				choose(words[i])
			n = split(tolower(ENVIRON["PEERS"]), words, " ")
			for (i = 1; i <= n; i++)
				if (split(words[i], peer, "=") && choose((peer[2] in by_name) ? peer[2] : peer[1]))
					break
		}'
}

# ping_node NAME ADDRESS
ping_node() {
	case $(tailscale ping -c 2 --timeout 4s --until-direct=false "$2" 2>&1) in
	*'pong from'*) echo "$1 answers" ;;
	*'timed out'*) echo "$1 silent" ;;
	esac
}

if [ -n "$*$peers" ]; then
	choose_nodes "$@" | while read -r name address; do
		ping_node "$name" "$address" &
	done | sort
fi
