<?php
// Keeps an SQLite database open, so that all its rows are in the log.
$db = new PDO('sqlite:/data/notes.db');
$db->exec('PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS notes (n); PRAGMA wal_checkpoint');
for ($n = 0; $n < 50; $n++)
	$db->exec("INSERT INTO notes VALUES ($n)");
touch('/data/ready');
sleep(100000);
