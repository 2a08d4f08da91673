state: ok
summary: "1 open port as in the reference, 1 open to the network"
