state: ok
summary: "no scheduled task failed in the last 26 h"
