state: ok
summary: connected as web1
