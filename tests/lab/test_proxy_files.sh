#!/usr/bin/env bash
# After an enrolment with nothing configured, an edit of what Traefik, Caddy or nginx mounts is drift. Certificates, keys
# and the files that a proxy writes are neither drift nor in git.
# shellcheck source=tests/lab/proxies.sh
. "$(dirname -- "$0")/proxies.sh" "$@"

checks=(files services)
in_estate() { on_docker "$(cat "$lab_dir/proxies/estate.sh"); $1" >/dev/null; }
files() { sweep && finding docker1 files; }

# drifts FILE: a new line in it is drift.
drifts()
{
	on_docker "[ ! -e $1 ] || cp -p $1 /tmp/old; echo '# edited' >>$1"
	holds "$(files)" '^drift' "an edit of $1"
	holds "$(deck max diff docker1 files || true)" "${1#/}" "its difference"
	on_docker "if [ -e /tmp/old ]; then cat /tmp/old >$1; rm /tmp/old; else rm $1; fi"
}

# What proxies and certbot write. FAKE stands for all that must stay on the host.
generate()
{
	on_docker "for file in /srv/{traefik/routes/{acme.json,site.crt,site.key},nginx/etc/{fullchain.pem,privkey.pem}} \
		/root/side/{caddy/{certs/site,site.crt},config/caddy/autosave.json,out/default.conf}; do
			echo '# FAKE$1' | install -Dm 644 /dev/stdin \$file
		done
		echo '# FAKE$1' | install -Dm 644 /dev/stdin /srv/nginx/data/nginx/proxy_host/1.conf"
}

lab_up
install_build
prepare_hosts
in_estate 'start_applications; start_traefik; start_caddy; start_nginx; await_visitors'
generate 1
# These proxies have their files in a closed directory. The last can write its own.
in_estate "$(cat <<-'END'
	sed -i 's,hunter2,$apr1$H6uskkkW$FAKEP6ewTrSuBkTrqE8wj/,' /srv/traefik/routes/gallery.yml
	echo 'http: {middlewares: {old: {digestAuth: {users: ["anna:home:FAKE"]}}}}' >/srv/traefik/routes/digest.yml
	echo 'tls: {certificates: [{certFile: "-----BEGIN CERTIFICATE-----\nFAKE\n-----END CERTIFICATE-----"}]}' >/srv/traefik/routes/tls.yml
	cd /root/side
	mkdir templates
	echo 'http://side.example:8090' | tee caddy/Caddyfile >Caddyfile
	echo '# a template' >templates/default.conf.template
	cp /srv/nginx/etc/nginx.conf .
	start() { docker run -d --name "$1" -v /usr/lib:/usr/lib:ro -v /usr/lib64:/usr/lib64:ro -v /opt/tools:/opt/tools:ro "${@:2}"; }
	start reads -v ./caddy:/etc/caddy:ro -v ./config:/config $registry/caddy:2 /opt/tools/caddy run --config /etc/caddy/Caddyfile
	start renders -v ./nginx.conf:/etc/nginx/nginx.conf:ro -v ./templates:/etc/nginx/templates:ro -v ./out:/etc/nginx/conf.d \
		$registry/nginx:1.22.1 /opt/tools/nginx -e stderr
	start writes -v ./Caddyfile:/Caddyfile $registry/caddy:2 /opt/tools/caddy run --config /Caddyfile
	await '[ "$(pgrep -cx caddy)" = 3 ]'
END
)"
give_max_his_key
as max install -m 0600 /dev/stdin .ssh/config <<<'Host docker1'
as max opsdeck init ops --from-ssh-config >/dev/null
refused 0 "the setup" as max sudo opsdeck setup --yes
until_true 60 "the server" server_answers
keep_logins
refused 0 "the enrolment" deck max host enrol docker1 --yes
say "$(as max cat fleet.yml; sed -n '/^Not watched/,/^$/p' <<<"$said")"
holds "$(files)" '^ok' "the files"
holds "$said" 'a proxy mounts /root/side/Caddyfile, which a container can write' "what is not watched"
lacks "$(as max cat boundary/docker1)" /root/side/Caddyfile "what root reads"
lacks "$said" side/out "a generated file"

for file in /srv/traefik/{traefik.yml,routes/{gallery.yml,diary.toml,new.yml}} /srv/caddy/Caddyfile /srv/nginx/etc/{nginx.conf,include/proxy.conf} \
	/root/side/{caddy/Caddyfile,nginx.conf,templates/default.conf.template}; do
	drifts "$file"
done

say "renewed certificates and generated files are no drift"
generate 2
in_estate 'docker restart traefik caddy nginx reads'
holds "$(files)" '^ok' "the files"
lacks "$(ops_git log -p main)" 'FAKE|opt/tools/caddy 0|acme.json|site\.(crt|key)|\.pem' "the references"

say "a link that replaces a watched file reveals nothing"
on_docker 'echo FAKE >/root/secret; ln -s /root/secret /srv/nginx/etc/link.conf'
holds "$(files)" '^drift' "the link"
lacks "$(deck max diff docker1 files || true)" FAKE "its difference"

say "a host that is enrolled already is told what it lacks"
on_docker 'rm /srv/nginx/etc/link.conf; install -Dm 644 /dev/null /srv/nginx/data/nginx/custom/http.conf'
refused 0 "the enrolment" deck max host enrol docker1 --yes
holds "$said" 'a proxy mounts /srv/nginx/data/nginx/custom/\*.conf: add it' "what is not watched"
lacks "$said" 'a proxy mounts /srv/traefik' "what is watched"
