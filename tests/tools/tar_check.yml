# A check that reads a directory as an archive. Tests put the directory in place of DIR.
title: Files in a directory
about: All that is in one directory.
applies: everywhere
every: 1h
commands:
  tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, DIR, .], read: tar, timeout: 120s}
facts: '{}'
ok: '"as in the reference"'
baseline: {type: tree, from: tree, root: DIR}
