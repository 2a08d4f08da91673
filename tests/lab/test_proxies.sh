#!/usr/bin/env bash
# Ten applications run behind Traefik, Caddy and nginx in containers (proxies/estate.sh). With nothing configured, each fault
# is told once, and names the first broken link.
# shellcheck source=tests/lab/proxies.sh
. "$(dirname -- "$0")/proxies.sh" "$@"

in_estate() { on_docker "$(cat "$lab_dir/proxies/estate.sh"); $1" >/dev/null; }
is_quiet() { sweep && [[ $(summary) = ok* ]]; }
summary_matches() { sweep && grep -Eq "$1" <<<"$(summary)"; }

# fault BREAK HEAL SITE CAUSE CONTAINER: the summary has only this failing row, whose logs and steps are those of the container.
fault()
{
	local said
	in_estate "$1"
	sweep
	summary_matches "^crit $3: .*$4" || sweep
	said=$(summary | sed -E 's/; [0-9]+ (not in the reference|missing).*//')
	say "$1: $said"
	holds "$said" "^crit $3: [^;]*; ([^;]*; )?$4\$" "the alarm ($(services))"
	holds "$(services | grep -F "$3")" ",\"$5\"," "the link"
	in_estate "$2; await_visitors"
	until_true 30 "the end of the alarm" is_quiet
}

estate_make
keep_logins
in_estate 'start_applications; start_traefik; start_caddy; start_nginx; await_visitors'
sweep
estate_adopt
sweep
rows=$(services)
say "$rows"
holds "$(summary)" '^ok' "a healthy estate"
for site in https://{notes,shop,gallery,diary}.example/ https://wiki.example:8443/ http://{tasks,blog}.example:8082/ forms:8080/inside; do
	holds "$rows" "$site\",.*HTTP 200" "the services"
done
for site in https://library.example/ http://photos.home.example:8081/; do
	holds "$rows" "$site\",.*HTTP 401.* the route behind a login is not tested" "a site behind a login"
done
lacks "$rows$(deck max get suggestions)" '5432|not probed:' "what is left out"
lacks "$(on docker1 cat /run/opsdeck-listeners)" hunter2 "what every account can read"

fault 'docker pause diary' 'docker unpause diary' https://diary.example/ 'its container diary is frozen' diary
fault 'docker pause library' 'docker unpause library' https://library.example/ 'its container library is frozen' library
fault 'docker exec photos touch /broken' 'docker exec photos busybox rm /broken' http://photos.home.example:8081/ 'its container photos: HTTP 500' photos
fault 'docker stop shop-db' 'docker start shop-db' https://shop.example/ 'its container shop is up, and its database shop-db has stopped' shop-db
fault 'docker stop notes' 'docker start notes' https://notes.example/ 'its container notes has stopped' notes
fault 'docker network create back; docker network connect back wiki; docker network disconnect front wiki' 'docker network connect front wiki' \
	https://wiki.example:8443/ "its container wiki has left the proxy's network" wiki
fault 'docker network connect back photos; docker network disconnect front photos' 'docker network connect front photos' \
	http://photos.home.example:8081/ "its container photos has left the proxy's network" photos
fault 'move blog' 'docker restart nginx' http://blog.example:8082/ 'its container blog answers, but nginx does not reach it, and may have its old address' nginx
fault 'docker stop nginx' 'docker start nginx' http://blog.example:8082/ 'its proxy nginx has stopped' nginx

say "restarts raise no alarm"
in_estate 'docker restart traefik caddy gallery forms; await_visitors'
is_quiet || fail "after the restarts: $(summary)"
say "done"
