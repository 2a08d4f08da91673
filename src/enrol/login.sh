#!/bin/sh
# Reports that the login works, and what the host already has. login.c sets $reader and $apply to
# the names of opsdeck's accounts.
# shellcheck disable=SC2154
command -v sudo >/dev/null && echo opsdeck:sudo
{ id "$reader" && id "$apply"; } >/dev/null 2>&1 && echo opsdeck:accounts
echo opsdeck:in
