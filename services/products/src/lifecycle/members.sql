-- Keeps who left, joined or changed a customer group. The replaced shop may be older than the backup, so the audit log
-- decides. An account whose group the backup lacks gets none.

CREATE TEMP TABLE later_group_log AS
    SELECT * FROM former_group_log f WHERE NOT EXISTS (SELECT FROM operator_acts WHERE id = f.id);
INSERT INTO operator_acts SELECT (jsonb_populate_record(NULL::operator_acts, to_jsonb(act))).* FROM later_group_log act;

CREATE TEMP TABLE changed_members AS
    SELECT user_id, g.id AS group_id
    FROM customer_group_members m FULL JOIN former_members f USING (user_id) LEFT JOIN customer_groups g ON g.id = f.group_id
    WHERE m.group_id IS DISTINCT FROM g.id
      AND (user_id IN (SELECT subject_id FROM later_group_log) OR m.group_id IN (SELECT subject_id FROM later_group_log));
DELETE FROM customer_group_members WHERE user_id IN (SELECT user_id FROM changed_members);
INSERT INTO customer_group_members (user_id, group_id) SELECT * FROM changed_members WHERE group_id IS NOT NULL;

SELECT format('Accounts that keep a later change of their customer group: %s', count(*)) FROM changed_members HAVING count(*) > 0;
