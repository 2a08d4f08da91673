<?php
// A small application. It lists the rows of one table, and adds one when it gets a POST request.
$db = new PDO(getenv('DSN'), 'app', 'secret');
if ($_SERVER['REQUEST_METHOD'] == 'POST')
	$db->exec("INSERT INTO visits VALUES ('" . uniqid() . "')");
echo '<html><title>Items</title>';
foreach ($db->query('SELECT name FROM items LIMIT 100') as $row)
	echo "<p>$row[0]</p>";
echo '</html>';
