state: ok
summary: no guests on this node
