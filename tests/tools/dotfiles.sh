# shellcheck shell=sh
# Personal settings that real people have, and that neither opsdeck nor its tests may trip over.

write_dotfiles() # HOME
{
	mkdir -p "$1/.ssh" "$1/.config/git/hooks"
	ssh-keygen -q -t ed25519 -N '' -f "$1/.ssh/signing"
	cat >"$1/.gitconfig" <<-END
		[user]
		name = Max Müller
		email = max@example.net
		signingKey = $1/.ssh/signing
		[gpg]
		format = ssh
		[commit]
		gpgSign = true
		[init]
		defaultBranch = trunk
		[core]
		autocrlf = true
		safecrlf = true
		hooksPath = ~/.config/git/hooks
		[color]
		ui = always
		[diff]
		noprefix = true
		[pull]
		rebase = true
	END
	printf '%s\n' '*.log' '*.env' >"$1/.config/git/ignore"
	printf '%s\n' '#!/bin/sh' 'echo "the message lacks a ticket number"' 'exit 1' \
		>"$1/.config/git/hooks/commit-msg"
	chmod +x "$1/.config/git/hooks/commit-msg"
	cat >"$1/.ssh/config" <<-'END'
		IgnoreUnknown UseKeychain
		Host * !gateway.invalid
		    ProxyJump gateway.invalid
		Host *
		    User admin
		    Port 2222
		    UseKeychain yes
		    IdentitiesOnly yes
		    IdentityFile ~/.ssh/work
		    ControlMaster auto
		    ControlPath ~/.ssh/%C
		    ControlPersist 10m
		    VisualHostKey yes
	END
	chmod go= "$1/.ssh" "$1/.ssh/config"
	cat >>"$1/.profile" <<-'END'
		export XDG_CONFIG_HOME=$HOME/.config XDG_STATE_HOME=$HOME/.local/state
		export GIT_AUTHOR_NAME='Max at work' SSH_AUTH_SOCK=$HOME/.ssh/stale-agent
		export VISUAL='code --wait' PGHOST=db.invalid PGUSER=max PGOPTIONS='-c search_path=shop'
	END
}
