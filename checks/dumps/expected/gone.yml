state: crit
summary: "/srv/dumps/wiki.sql: all files of the series are gone"
