state: ok
summary: "no env files below /srv; the param env_dir names another directory"
