state: unknown
summary: '`uname -r` printed no kernel version'
