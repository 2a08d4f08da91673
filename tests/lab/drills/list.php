<?php
// A small application. It lists the rows of one table, and adds one when it gets a POST request.
if (is_file('/config/login.php'))
	require '/config/login.php';
$db = new PDO(getenv('DSN'), getenv('DB_USER') ?: $user ?? 'app', getenv('DB_PASSWORD') ?: $password ?? 'secret');
if ($_SERVER['REQUEST_METHOD'] == 'POST')
	$db->exec("INSERT INTO visits VALUES ('" . uniqid() . "')");
echo '<html><title>Items</title>';
foreach ($db->query('SELECT name FROM items LIMIT 100') as $row)
	echo "<p>$row[0]</p>";
echo '</html>';
