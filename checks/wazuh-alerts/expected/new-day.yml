state: ok
summary: no alerts of level 7 or higher within 60 minutes
