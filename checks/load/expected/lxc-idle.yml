state: ok
summary: this container is not overloaded (the load is that of its node)
