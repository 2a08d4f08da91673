state: ok
summary: "3 open ports as in the reference, 3 open to the network"
