state: crit
summary: "not ready: Redis::CannotConnectError : connection refused"
