# A check that reads a folder as an archive. Tests put the folder in place of FOLDER.
title: Files in a folder
about: All that is in one folder.
applies: everywhere
every: 1h
commands:
  tree: {argv: [/usr/bin/tar, --numeric-owner, -cf, "-", -C, FOLDER, .], read: tar, timeout: 120s}
facts: '{}'
ok: '"as in the reference"'
baseline: {kind: tree, from: tree, root: FOLDER}
