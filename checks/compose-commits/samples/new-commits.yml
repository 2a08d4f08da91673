about: commits share a proposal if they touch one project, need one image, or touch nothing
origin: written
now: 2026-11-22T01:00:00Z
samples:
  checkouts:
    exit: 0
    stdout: |
      {"directory":"/srv/stacks","lines":["head aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa","ahead 0","behind 7","commit 1111111111111111111111111111111111111111","subject Fix the README","commit 2222222222222222222222222222222222222222","subject Update wiki","changed /srv/stacks/wiki ","image /srv/stacks/wiki example/wiki:9","commit 3333333333333333333333333333333333333333","subject Update blog","changed /srv/stacks/blog ","mounts /srv/stacks/blog blog-cron-1 cron","drops /srv/stacks/blog cron","commit 4444444444444444444444444444444444444444","subject Fix the tag of wiki","changed /srv/stacks/wiki ","image /srv/stacks/wiki example/wiki:2","commit 5555555555555555555555555555555555555555","subject Add a site","mounts /srv/stacks/proxy proxy-caddy-1 caddy","commit 6666666666666666666666666666666666666666","subject Update the cache of shop","changed /srv/stacks/shop ","image /srv/stacks/shop redis:8","commit 7777777777777777777777777777777777777777","subject Update the cache of chat","changed /srv/stacks/chat ","image /srv/stacks/chat redis:8"]}
