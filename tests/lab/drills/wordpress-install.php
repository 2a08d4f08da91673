<?php
$_SERVER['HTTP_HOST'] = 'blog.example';
define('WP_INSTALLING', true);
define('WP_SITEURL', 'http://blog.example');
require '/usr/share/wordpress/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';
wp_install('Journal', 'admin', 'admin@lab.example', true);
$photo = wp_upload_bits('photo.png', null, file_get_contents('/tmp/photo.png'));
$page = wp_insert_post(['post_title' => 'A photo', 'post_type' => 'page', 'post_status' => 'publish', 'post_content' => "<img src='$photo[url]'>"]);
update_option('show_on_front', 'page');
update_option('page_on_front', $page);
