#!/usr/bin/env bash
# With DokuWiki, MediaWiki and WordPress from Debian, on a host that was only enrolled: changes that damage a page are
# rolled back although its status stays 200, harmless ones are committed, and a site whose links delete things loses nothing.
# shellcheck source=tests/lab/services.sh
. "$(dirname -- "$0")/services.sh" "$@"

all_hosts=(bastion web1) checks=(services units files)
doku=/etc/dokuwiki/local.php media=/etc/mediawiki/local.php blog=/etc/wordpress/local.php

# site NAME ROOT [DIRECTIVE...]
site() { printf '%s\n' "<VirtualHost *:80>" "ServerName $1.example" "DocumentRoot $2" "${@:3}" "</VirtualHost>"; }

make_server()
{
	on web1 systemctl -q disable --now nginx
	install_packages web1 apache2 libapache2-mod-php php-mysql php-sqlite3 php-gd mariadb-server dokuwiki mediawiki wordpress \
		wordpress-theme-twentytwentyone
	{
		printf '%s\n' '<Directory />' 'Require all granted' 'Options FollowSymLinks' '</Directory>'
		site doku /usr/share/dokuwiki
		site media /var/lib/mediawiki
		site blog /usr/share/wordpress 'Alias /wp-content /var/lib/wordpress/wp-content'
		site todo /srv/todo
	} | put_file web1 "$sites"
	put_file web1 /srv/photo.php <<<'<?php imagepng(imagecreatetruecolor(80, 60), "/srv/photo.png");'
	on web1 sh -ec 'php /srv/photo.php; a2dissite -q 000-default; a2disconf -q dokuwiki; systemctl start mariadb; systemctl restart apache2' >/dev/null
}

make_dokuwiki()
{
	put_file web1 $doku <<<"<?php
\$conf['title'] = 'Notes';"
	on web1 runuser -u www-data -- sh -ec 'cd /var/lib/dokuwiki/data; cp /srv/photo.png media/
		echo "====== Start ======
{{photo.png}} See [[wiki:syntax]]." >pages/start.txt'
	on web1 sh -ec 'mkdir -p /srv/empty; chown www-data /srv/empty'
}

make_mediawiki()
{
	# MediaWiki drops its cached pages when LocalSettings.php changes. Let this file do the same.
	# shellcheck disable=SC2016 # PHP's variables
	put_file web1 $media <<<'<?php $wgCacheEpoch = gmdate("YmdHis", filemtime(__FILE__));'
	# shellcheck disable=SC2016 # PHP's variables
	on web1 sh -ec 'cd /usr/share/mediawiki/maintenance
		php install.php --dbtype sqlite --dbpath /var/lib/mediawiki/data --server http://media.example --scriptpath "" \
			--pass a-long-lab-password --confpath /etc/mediawiki Handbook admin
		echo "\$wgEnableUploads = true; require \"/etc/mediawiki/local.php\";" >>/etc/mediawiki/LocalSettings.php
		php importImages.php --extensions png /srv
		echo "[[File:Photo.png]] See [[Help]]." | php edit.php "Main Page"
		chown -R www-data /var/lib/mediawiki/data /var/lib/mediawiki/images /var/cache/mediawiki' >"$tmp/log" 2>&1 || fail "$(cat "$tmp/log")"
}

make_wordpress()
{
	put_file web1 $blog <<<'<?php'
	put_file web1 /etc/wordpress/config-blog.example.php <<-'END'
		<?php
		require '/etc/wordpress/local.php';
		define('DB_NAME', 'blog');
		define('DB_USER', 'www-data');
		define('DB_PASSWORD', '');
		define('DB_HOST', 'localhost');
		define('WP_CONTENT_DIR', '/var/lib/wordpress/wp-content');
		define('WP_DEFAULT_THEME', 'twentytwentyone');
		define('WP_HTTP_BLOCK_EXTERNAL', true);
		define('DISABLE_WP_CRON', true);
	END
	put_file web1 /srv/install.php <<-'END'
		<?php
		$_SERVER['HTTP_HOST'] = 'blog.example';
		define('WP_INSTALLING', true);
		define('WP_SITEURL', 'http://blog.example');
		require '/usr/share/wordpress/wp-load.php';
		require ABSPATH . 'wp-admin/includes/upgrade.php';
		wp_install('Journal', 'admin', 'admin@lab.example', true);
		$photo = wp_upload_bits('photo.png', null, file_get_contents('/srv/photo.png'));
		wp_insert_post(['post_title' => 'A photo', 'post_status' => 'publish', 'post_content' => "<img src='$photo[url]'>"]);
		update_option('blogdescription', 'Notes');
	END
	# shellcheck disable=SC2016 # for MariaDB
	on web1 sh -ec 'mariadb -e "CREATE DATABASE blog; GRANT ALL ON blog.* TO \`www-data\`@localhost IDENTIFIED VIA unix_socket"
		install -d -o www-data /var/lib/wordpress/wp-content/uploads
		runuser -u www-data php /srv/install.php
		mariadb blog -e "UPDATE wp_options SET option_value = \"page\" WHERE option_name = \"show_on_front\";
			UPDATE wp_posts SET post_type = \"page\" WHERE post_title = \"A photo\";
			UPDATE wp_options SET option_value = (SELECT ID FROM wp_posts WHERE post_title = \"A photo\") WHERE option_name = \"page_on_front\""
		' >"$tmp/log" 2>&1 || fail "$(cat "$tmp/log")"
}

make_todo()
{
	put_file web1 /srv/todo/index.php <<-'END'
		<?php if (isset($_GET['id'])) unlink('items/' . basename($_GET['id'])); ?>
		<html><title>To do</title><link rel="prefetch" href="?id=1">
		<?php foreach (glob('items/*') as $item) echo '<a href="?id=', basename($item), '">done</a>'; ?></html>
	END
	on web1 sh -ec 'cd /srv/todo; mkdir items; touch items/1 items/2 items/3; chown -R www-data items'
}

page() { curl -sL --noproxy '*' -m 60 --connect-to "::$("$lab" addr web1):" "http://$1.example/"; }
all_show_their_photo()
{
	local name
	for name in doku media blog; do holds "$(page $name)" '<img[^>]*hoto.png' "the front page of $name"; done
}

# php FILE CODE: print the steps that add this line to a file. PHP would notice the change only after some seconds.
php()
{
	printf '{host: web1, file: %s, content_base64: "%s"}, %s' "$1" "$({ on web1 cat "$1" && echo "$2"; } | base64 -w 0)" "$(unit reload apache2)"
}
apache() { echo "$(edit web1 "$sites" "ServerName $1.example" "ServerName $1.example\\n$2"), $(unit reload apache2)"; }

wrong() # PATTERN STEPS
{
	change rolled-back "$@"
	say "rolled back: $(grep -Eo -m 1 "$1.*" <<<"$said")"
}
harmless() # WHAT STEPS
{
	change committed 'pages: [4-9] ok' "$2"
	lacks "$said" 'not verified' "$1"
	say "committed: $1"
}

# shellcheck disable=SC2016 # PHP's variables
wrong_changes()
{
	wrong 'doku.example/: .*style sheet' "$(apache doku 'Redirect 404 /lib/exe/css.php')"
	wrong 'doku.example/: .*lost its image' "$(php $doku '$conf["mediadir"] = "/srv/empty";')"
	wrong 'doku.example/: .*Setup Error' "$(php $doku '$conf["savedir"] = "/srv/data";')"
	wrong 'media.example/: .*style sheet' "$(php $media '$wgLoadScript = "/w/load.php";')"
	wrong 'media.example/: .*lost its image' "$(php $media '$wgUploadPath = "/uploads";')"
	wrong 'media.example/: .*lost its title' "$(php $media 'ini_set("display_errors", 1); require "/etc/mediawiki/Extra.php";')"
	wrong 'blog.example/: .*style sheet' "$(php $blog 'define("WP_CONTENT_URL", "http://blog.example/content");')"
	wrong 'blog.example/: .*lost its image' "$(apache blog 'Alias /wp-content/uploads /srv/empty')"
	wrong 'blog.example/: .*Installation' "$(php $blog '$table_prefix = "blog_";')"
}

# shellcheck disable=SC2016 # PHP's variables
harmless_changes()
{
	harmless "another title" "$(php $doku '$conf["title"] = "Knowledge base";')"
	harmless "another language" "$(php $doku '$conf["lang"] = "de";')"
	harmless "style sheets that are not compressed" "$(php $doku '$conf["compress"] = 0;')"
	harmless "another name" "$(php $media '$wgSitename = "Manual";')"
	harmless "another skin" "$(php $media '$wgDefaultSkin = "monobook";')"
	harmless "no logo" "$(php $media '$wgLogos = false; $wgFooterIcons = [];')"
	harmless "scripts that are not minified" "$(php $blog 'define("SCRIPT_DEBUG", true);')"
	harmless "a redirect" "$(apache doku 'RedirectMatch ^/$ /doku.php?id=start')"
	harmless "more memory" "$(apache blog 'php_admin_value memory_limit 256M')"
	harmless "a restart" "$(unit restart mariadb), $(unit restart apache2)"
}

# Approve the pages that are suggested for DokuWiki. Then a change that loses one of them is rolled back.
listed_pages()
{
	local paths
	paths=$(on web1 grep doku /var/lib/opsdeck-check/suggested-pages | json "d['suggested']")
	holds "$paths" 'id=wiki:syntax' "the suggestion"
	change committed committed "{param: pages, host: web1, add: 'http://doku.example/ $paths'}"
	deck max host enrol web1 --yes >"$tmp/log" 2>&1 </dev/null || fail "$(cat "$tmp/log")"
	wrong 'doku.example/: the page /doku.php.id=wiki:syntax gets HTTP 403' \
		"$(apache doku '<If \"%{QUERY_STRING} =~ /syntax/\">\nRequire all denied\n</If>')"
}

sites=/etc/apache2/sites-enabled/sites.conf
lab_up
make_server
make_dokuwiki
make_mediawiki
make_wordpress
make_todo
all_show_their_photo
enrol_hosts
sweep
holds "$(finding web1 services)" '^ok' "the services"
harmless_changes
wrong_changes
listed_pages
all_show_their_photo
same "$(on web1 ls /srv/todo/items | xargs)" '1 2 3' "the items that a link would delete"
say "done"
