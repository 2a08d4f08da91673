state: ok
summary: "1 pod, none crashing, stuck or failed"
