#!/bin/sh
# Finds the account of Syncthing. Any account can run the program, but only root can enable this unit.
set -- /etc/systemd/system/*.wants/syncthing@*.service
if [ $# = 1 ] && [ -h "$1" ]; then
	param syncthing_user "$(basename "${1##*/syncthing@}" .service)"
fi
