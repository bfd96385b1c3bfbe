-- Keeps erasures and withdrawn newsletter consent, also for records that were later merged into another.

INSERT INTO operator_acts SELECT (jsonb_populate_record(NULL::operator_acts, to_jsonb(act))).*
    FROM former_erasures act ON CONFLICT DO NOTHING;

CREATE TEMP TABLE merged_records AS
    WITH RECURSIVE chain (id, into_id) AS (
        TABLE former_merges UNION SELECT chain.id, m.into_id FROM chain JOIN former_merges m ON m.id = chain.into_id)
    TABLE chain;
CREATE TEMP TABLE erased_merges AS SELECT * FROM merged_records WHERE into_id IN (SELECT subject_id FROM former_erasures);
-- The next restore needs these too. Other merges are undone.
INSERT INTO customer_merges (id, into_id) TABLE erased_merges ON CONFLICT DO NOTHING;

WITH erased AS (
    DELETE FROM customers WHERE id IN (SELECT subject_id FROM former_erasures UNION SELECT id FROM erased_merges)
    RETURNING id, lower(email) AS email),
addresses AS (SELECT email FROM erased),
buyers AS (SELECT user_id FROM customer_users WHERE customer_id IN (SELECT id FROM erased)),
-- Those who were not erased with the record get a new one.
queued AS (INSERT INTO customer_changes (user_id) TABLE buyers),
drafts AS (
    DELETE FROM draft_orders WHERE lower(email) IN (TABLE addresses UNION SELECT user_id::text FROM buyers)
        OR order_id IN (SELECT id FROM orders JOIN buyers USING (user_id))),
forms AS (DELETE FROM form_submissions WHERE lower(email) IN (TABLE addresses)),
receipts AS (DELETE FROM mails WHERE lower(coalesce(data -> 'withdrawal', data -> 'form') ->> 'email') IN (TABLE addresses)),
statements AS (
    DELETE FROM withdrawals
    WHERE lower(email) IN (TABLE addresses) OR sender_id IN (TABLE buyers) OR customer_id IN (TABLE buyers) AND return_id IS NOT NULL)
SELECT format('Customer records that stay erased: %s', count(*)) FROM erased HAVING count(*) > 0;

-- The backup may have no customer record for these.
DELETE FROM draft_orders WHERE id IN (TABLE erased_rows);
DELETE FROM form_submissions WHERE id IN (TABLE erased_rows);
DELETE FROM mails WHERE id IN (TABLE erased_rows);
DELETE FROM withdrawals WHERE id IN (TABLE erased_rows);

SELECT format('Review the withdrawals: %s of them are back, and were expired or missing in the replaced shop', count(*))
    FROM withdrawals w WHERE NOT EXISTS (SELECT FROM former_withdrawals WHERE id = w.id) HAVING count(*) > 0;

-- The backup may have an order with consent whose customer record was still to be computed.
INSERT INTO customers (id, email) SELECT id, email FROM former_unsubscribed
    WHERE user_id IN (SELECT user_id FROM customer_changes EXCEPT SELECT user_id FROM customer_users) ON CONFLICT DO NOTHING;

WITH matches (id, withdrawn_at) AS (
    SELECT id, withdrawn_at FROM former_unsubscribed
    UNION ALL SELECT m.id, withdrawn_at FROM former_unsubscribed f JOIN merged_records m ON m.into_id = f.id
    UNION ALL SELECT c.id, withdrawn_at FROM former_unsubscribed f JOIN customers c ON lower(c.email) = lower(f.email)
    UNION ALL SELECT customer_id, withdrawn_at FROM former_unsubscribed JOIN customer_users USING (user_id)),
kept AS (
    UPDATE customers c SET consent = false, consent_set_at = withdrawn_at, consent_at = NULL
    FROM (SELECT id, max(withdrawn_at) AS withdrawn_at FROM matches GROUP BY id) latest
    WHERE latest.id = c.id AND withdrawn_at > greatest(consent_set_at, consent_at, '-infinity') RETURNING c.id)
SELECT format('Customers who stay unsubscribed from the newsletter: %s', count(*)) FROM kept HAVING count(*) > 0;

-- An earlier sign-up link must not subscribe them again.
UPDATE form_submissions s SET confirmed = true FROM former_unsubscribed f
    WHERE lower(s.email) = lower(f.email) AND received_at < withdrawn_at;
