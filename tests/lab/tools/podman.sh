# shellcheck shell=bash
# Podman: a loop that only time shows, health, ends, and an image that its tag has left behind.

tool_packages='busybox-static'
tool_fleet='tags: [containers]
params: {containers: [web, queue]}'

image() # TAG TEXT
{
	local t a
	t=$(mktemp -d)
	mkdir "$t/bin" "$t/tmp"
	cp /bin/busybox "$t/bin/"
	for a in sh sleep test true; do ln -s busybox "$t/bin/$a"; done
	echo "$2" >"$t/version"
	tar -C "$t" -cf - . | podman import -q - "localhost/lab/busybox:$1"
	rm -r "$t"
}

tool_ready()
{
	image 1 1
	image next 2
	mkdir -p /srv/web
	touch /srv/web/ready
	podman run -d --name web --restart=always --stop-timeout=1 -v /srv/web:/srv \
		--health-cmd 'test -e /srv/ready' --health-interval=disable --health-retries=1 \
		localhost/lab/busybox:1 /bin/sleep 100000
	podman healthcheck run web
	queue /bin/sleep 100000
	podman run -d --name worker --restart=always localhost/lab/busybox:1 /bin/sh -c 'trap "exit 0" TERM; sleep 100000 & wait'
}

queue() # CMD...
{
	# It fails if the container exits by itself at that moment.
	for _ in 1 2 3; do podman rm -f -t 0 queue >/dev/null 2>&1 || true; done
	podman run -d --name queue --restart=always --stop-timeout=1 localhost/lab/busybox:1 "$@"
}
ended() # TIMES: queue, in the last minutes
{
	[ "$(podman events --since 10m --stream=false --filter event=died --filter container=queue | wc -l)" -ge "$1" ]
}

turns containers 'queue /bin/sh -c "sleep 1; exit 3"; until_true 60 ended 4' 'queue /bin/sleep 100000' \
	crit 'queue: restart loop'
turns containers 'rm /srv/web/ready; podman healthcheck run web || true' \
	'touch /srv/web/ready; podman healthcheck run web' crit 'web: unhealthy'
turns containers 'podman stop -t 0 web' 'podman start web; podman healthcheck run web' crit 'not running: web'
turns containers 'podman stop worker' 'podman start worker' warn 'worker: has stopped'
turns containers 'podman run --name job localhost/lab/busybox:1 /bin/sh -c "exit 4" || true' 'podman rm job' \
	warn 'job: exited with status 4'
cache() { podman run -d --name cache localhost/lab/busybox:1 /bin/sleep 100000; }
turns containers 'podman create --name cache localhost/lab/busybox:1 /bin/true' 'podman rm cache; cache' \
	warn 'cache: created, but never started'
turns containers 'podman rm -f -t 0 cache' cache warn 'cache: was running, and has been removed'
turns image-age 'podman tag localhost/lab/busybox:1 localhost/lab/busybox:keep
	podman tag localhost/lab/busybox:next localhost/lab/busybox:1' \
	'podman tag localhost/lab/busybox:keep localhost/lab/busybox:1' warn 'web: runs an older image than its tag'
