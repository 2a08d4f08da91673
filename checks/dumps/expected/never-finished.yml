state: warn
summary: "/srv/dumps/wiki.sql: for a day, its newest file was being written or could not be read"
