#!/usr/bin/env bash
# The images of `docker run` and of Podman get their rows, and a tag that moves every day gets its update.
# shellcheck source=tests/lab/image_cases.sh
. "$(dirname -- "$0")/image_cases.sh" "$@"

all_hosts=(bastion docker1 store1)
host_keys() { [ "$1" = bastion ] || echo 'tags: [containers], watch: [/etc/hostname]'; }
rows() { deck max get updates --csv; }

# Let docker1 ask the registry, and make what it has found so far this many days older.
pass_days()
{
	on docker1 /usr/local/lib/opsdeck/opsdeck-images refresh
	# shellcheck disable=SC2016 # Perl
	on docker1 find /var/lib/opsdeck-images -type f -exec perl -pi -e 's/"seen":"\K(\d+)/$1 - '"$1"' * 86400/ge' {} +
}

estate_make
keep_logins

say "containers that Compose has not started"
remote=$("$lab_dir/lab" addr docker1):5000
lend_curl store1
printf '[[registry]]\nlocation = "%s"\ninsecure = true\n' "$remote" | on store1 tee /etc/containers/registries.conf.d/lab.conf >/dev/null
on store1 podman run -d --name feeds --network none "$remote/app:1.0.0" >/dev/null 2>&1
on_docker "publish tv:git-0a1b2c3 one; publish app:1.1.0 two
	docker run -d --name wiki --network none $registry/app:1.0.0; docker run -d --name tv --network none $registry/tv:git-0a1b2c3
	docker run -d --name proxy --network none $registry/nginx:1.22.1" >/dev/null 2>&1
on store1 /usr/local/lib/opsdeck/opsdeck-images refresh
find_image_updates
holds "$(rows)" 'wiki/app.*1.1.0.*not proposed: .*docker pull' "the table"
holds "$(rows)" 'feeds/app.*1.1.0.*not proposed: .*podman pull' "the table"
holds "$(rows)" 'tv/tv.*not compared: opsdeck cannot order' "the table"
holds "$(rows)" 'store1.*web/.*not compared: it did not come from a registry' "the table"
holds "$(deck max status --all)" 'no updates for 1 image' "the summary"
lacks "$(deck max proposal list)" Update "the proposals"

say "a tag that moves every other day"
on_docker "remove_containers; publish news:3 first; mkdir /srv/news
	echo 'services: {news: {image: \"$registry/news:3\", container_name: news, network_mode: none}}' >/srv/news/compose.yaml; up /srv/news" >/dev/null
for version in a b c; do
	on_docker "publish news:3 $version"
	pass_days 2
done
on_docker 'publish news:3 d'
find_image_updates
id=$(image_proposal news:)
review "$id"
holds "$view" 'moves often' "the review"
approve_reviewed "$id" docker1 >/dev/null
same "$(on_docker 'version_of news')" b "the newest image that has waited for three days"
say "done"
