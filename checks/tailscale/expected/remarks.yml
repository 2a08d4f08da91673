state: ok
summary: connected as gate
