state: crit
summary: 'sys-kernel-debug.mount: failed'
