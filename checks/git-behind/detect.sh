#!/bin/sh
# Finds the checkouts that follow a branch of a remote which their owner can reach.
[ -x /usr/bin/git ] || exit 0
as_owner() {
	[ "$(id -u)" != 0 ] || set -- setpriv --reuid="$owner" --regid="$group" --clear-groups env -i PATH="$PATH" HOME="$home" "$@"
	GIT_TERMINAL_PROMPT=0 setsid -w timeout 5 "$@" </dev/null
}
count=0
for repo in /opt/* /opt/*/* /srv/* /srv/*/* /var/www/* /usr/local/src/* /etc /etc/* /root/* /home/*/*; do
	# An ops repo follows opsdeck's own commits.
	[ -d "$repo/.git" ] && [ ! -h "$repo" ] && [ ! -h "$repo/.git" ] && [ ! -e "$repo/fleet.yml" ] || continue
	owner=$(stat -c %U "$repo/.git")
	home=$(getent passwd "$owner" | cut -d: -f6) && group=$(id -gn "$owner") || continue
	# git runs programs that its configuration names.
	[ "$owner" != root ] || is_trusted "$repo/.git/config" || continue
	upstream=$(as_owner git -C "$repo" rev-parse --abbrev-ref '@{upstream}') || continue
	remote=${upstream%%/*} branch=${upstream#*/}
	[ "$branch" = "$(as_owner git -C "$repo" branch --show-current)" ] || continue
	if ! as_owner git -C "$repo" ls-remote --exit-code -- "$remote" "refs/heads/$branch" >/dev/null; then
		note "$repo: $owner cannot reach its remote without a password or an SSH agent"
		continue
	fi
	set --
	[ "$branch" = main ] || set -- "branch=$branch"
	[ "$remote" = origin ] || set -- "$@" "remote=$remote"
	if [ "$(as_owner git --no-optional-locks -C "$repo" status --porcelain)" ]; then
		set -- "$@" dirty=true
		note "$repo has changed files, so further changes are not reported"
	fi
	[ $((count += 1)) -le 32 ] || { note "$repo and any further checkouts: there are too many" && break; }
	if [ "$(id -u)" != 0 ]; then
		item git_repos "$repo" "$@"
	else
		item git_owned_repos "$repo" "owner=$owner" "group=$group" "home=$home" "$@"
	fi
done
