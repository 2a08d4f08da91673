-- The check "services" is now called "units". OR IGNORE keeps the rows of a user's own "units".
UPDATE OR IGNORE checks SET name = 'units' WHERE name = 'services';
UPDATE OR IGNORE finding SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE sample SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE transition SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE series SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE silenced SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE alert SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE expected SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE blip SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE answer SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE agent_start SET check_name = 'units' WHERE check_name = 'services';
UPDATE OR IGNORE topic SET name = substr(name, 1, length(name) - length('services')) || 'units'
	WHERE kind = 'finding' AND name GLOB '*[ /]services';
UPDATE silence SET checks = trim(replace(char(10) || checks || char(10),
	char(10) || 'services' || char(10), char(10) || 'units' || char(10)), char(10));

-- A plan is named by its hash and cannot be rewritten, so it is converted when it is loaded.
INSERT INTO meta SELECT 'last_proposal_before_units', n FROM proposal ORDER BY n DESC LIMIT 1;

-- An alert had only the names of the items that it has reported. Now each item has a state.
UPDATE alert SET items = CASE WHEN items = '' OR reported = 'ok' THEN ''
	ELSE '1 1 0 0:' || replace(items, char(10), char(10) || '1 1 0 0:') END;

ALTER TABLE finding ADD COLUMN after_change INTEGER;
