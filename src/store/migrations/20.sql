-- Acknowledgements and maintenance become silences, and waivers become exceptions.
UPDATE silence SET kind = CASE kind
	WHEN 'acknowledgement' THEN 'finding' WHEN 'maintenance' THEN 'hosts' ELSE 'exception' END;
UPDATE silenced SET kind = CASE kind
	WHEN 'acknowledgement' THEN 'finding' WHEN 'maintenance' THEN 'hosts' ELSE 'exception' END;

-- The state "waived" is now called "excepted".
ALTER TABLE finding RENAME COLUMN waived TO excepted;
UPDATE finding SET state = 'excepted' WHERE state = 'waived';
UPDATE finding SET judged = 'excepted' WHERE judged = 'waived';
UPDATE host SET state = 'excepted' WHERE state = 'waived';
UPDATE transition SET was = 'excepted' WHERE was = 'waived';
UPDATE transition SET became = 'excepted' WHERE became = 'waived';
UPDATE alert SET reported = 'excepted' WHERE reported = 'waived';
UPDATE blip SET state = 'excepted' WHERE state = 'waived';
UPDATE outbox SET message = replace(message, '"state":"waived"', '"state":"excepted"');
UPDATE proposal_text SET review = replace(review, '"state":"waived"', '"state":"excepted"');

-- An auto rule no longer has to become eligible.
ALTER TABLE auto_case DROP COLUMN basis;
ALTER TABLE auto_case DROP COLUMN back_ms;
DELETE FROM meta WHERE name = 'auto_offered';
DELETE FROM doc WHERE kind = 'auto-state';
