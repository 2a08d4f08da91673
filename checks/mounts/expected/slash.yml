state: ok
summary: everything in fstab is mounted, no disk became read-only
