state: warn
summary: "/home/luna/.ssh/authorized_keys: its keys are not read: it has lines that are neither keys nor plain comments; 1 not in the reference: +/home/luna/.ssh/authorized_keys key file not read"
