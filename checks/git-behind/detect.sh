#!/bin/sh
# Finds the checkouts that follow a branch of a remote which their owner can reach. It runs
# compare.sh as the owner, so a key is used only for a URL that its own account has configured. A
# checkout that others can change is read as nobody.
if [ ! -x /usr/bin/git ]; then
	exit 0
fi

# field KEY: print a value of $state. The owner chooses it, so item and note check it again.
field() {
	printf '%s\n' "$state" | sed -n "s/^$1: //p" | head -n 1
}

# Set $state to what compare.sh says about $repo as $owner. An account whose checkout hangs gets no
# further time, so that it cannot hide the checkouts of others.
look() {
	state=''
	case " $slow_accounts " in
	*" $owner "*)
		note "$repo: it was not looked at, because another checkout of $owner hangs"
		return
		;;
	esac
	started=$(date +%s)
	state=$(as_account "$owner" 8 sh -c "$command_script" sh "$repo" - - - | head -c 4096)
	if [ $(($(date +%s) - started)) -ge 8 ] && [ "$owner" != root ]; then
		slow_accounts="$slow_accounts $owner"
	fi
}

count=0 slow_accounts=''
for repo in /opt/* /opt/*/* /srv/* /srv/*/* /var/www/* /usr/local/src/* /etc /etc/* /root/* /home/*/*; do
	# An ops repo follows opsdeck's own commits.
	if [ ! -d "$repo/.git" ] || [ -h "$repo" ] || [ -h "$repo/.git" ] || [ -e "$repo/fleet.yml" ]; then
		continue
	fi
	owner=$(stat -c %U "$repo/.git")
	if [ "$(id -u)" != 0 ]; then
		owner=$(id -un)
	fi
	look
	if [ "$(field shared)" = true ]; then
		owner=nobody
		look
		if [ -z "$(field latest)" ]; then
			note "$repo: other accounts can change it, so add it to git_owned_repos yourself, with owner and url"
			continue
		fi
	fi
	if [ -z "$(field changes)" ] || [ "$(field latest)" = none ]; then
		continue
	fi
	if [ -z "$(field latest)" ]; then
		note "$repo: $owner cannot ask its remote: $(field error | tr -d '\r' | grep . || echo no answer)"
		continue
	fi
	count=$((count + 1))
	if [ "$count" -gt 32 ]; then
		note "$repo and any further checkouts: there are too many"
		break
	fi

	if [ "$(id -u)" = 0 ]; then
		set -- git_owned_repos "$repo" "owner=$owner"
	else
		set -- git_repos "$repo"
	fi
	for key in "url=$(field url)" "branch=$(field branch)" "remote=$(field remote)"; do
		case $key in
		url= | branch=main | remote=origin) ;;
		*) set -- "$@" "$key" ;;
		esac
	done
	if [ "$(field changes)" = shared ]; then
		note "$repo: other accounts can write to it, so changed files are not reported"
	elif [ "$(field changes)" != 0 ]; then
		set -- "$@" dirty=true
		note "$repo has changed files, so further changes are not reported"
	fi
	item "$@"
done
