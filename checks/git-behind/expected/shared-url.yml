state: unknown
summary: "/srv/app: cannot ask the remote: other accounts can change the URL of its remote: declare it as url in fleet.yml"
