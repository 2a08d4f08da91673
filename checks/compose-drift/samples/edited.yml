about: a file was edited and not deployed, and another project needs a variable from a shell
origin: written
now: 2026-11-22T01:00:00Z
params:
  opsdeck_wording: {variable-unset: a variable is not set}
samples:
  projects:
    exit: 0
    stdout: |
      {"directory":"/srv/shop","lines":["missing cache","differs shop-db-1 image","differs shop-db-1 variable TZ","orphan shop-old-1 -"],"name":"shop","services":{"shop-db-1":"db","shop-old-1":"old"}}
      {"directory":"/srv/wiki","lines":["refused: fact variable-unset"],"name":"wiki","services":{"wiki-app-1":"app"}}
