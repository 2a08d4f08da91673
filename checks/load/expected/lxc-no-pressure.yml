state: unknown
summary: 'the load is high, but may be that of the node: this container has no /sys/fs/cgroup/cpu.pressure'
