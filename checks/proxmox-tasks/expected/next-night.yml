state: ok
summary: "no task failed in the last 26 h"
