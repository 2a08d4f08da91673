state: ok
summary: 4 open ports as in the reference, 3 open to the network
