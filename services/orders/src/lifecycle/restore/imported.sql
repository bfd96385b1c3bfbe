-- Erases the imported customers and orders that were erased in the replaced shop. A closed account or an expired address
-- leaves no audit entry, so the rows themselves are compared.

CREATE TEMP TABLE revived_buyers AS
    SELECT user_id, customer_id FROM former_erased_buyers JOIN imported_buyers USING (user_id) JOIN customer_users USING (user_id)
    WHERE NOT is_erased;
DELETE FROM customer_users WHERE user_id IN (SELECT user_id FROM revived_buyers);
DELETE FROM customers c WHERE id IN (SELECT customer_id FROM revived_buyers) AND NOT created_by_staff
    AND NOT EXISTS (SELECT FROM customer_users WHERE customer_id = c.id);

INSERT INTO imported_buyers (user_id, is_erased, account) SELECT user_id, true, account FROM former_erased_buyers
    ON CONFLICT (user_id) DO UPDATE SET is_erased = true, record = NULL, consent_at = NULL;

-- These customers remain, but lose orders, so their figures are computed again.
INSERT INTO customer_changes (user_id)
    SELECT u.user_id FROM customer_users u JOIN revived_buyers USING (customer_id)
    UNION SELECT user_id FROM imported_orders JOIN former_erased_imports f USING (key) WHERE f.erased = 'buyer' AND user_id IS NOT NULL;

UPDATE imported_orders o SET erased = f.erased, record = without_erased(record, f.erased),
        user_id = CASE WHEN f.erased <> 'buyer' THEN user_id END, account = CASE WHEN f.erased <> 'buyer' THEN account END
    FROM former_erased_imports f WHERE f.key = o.key AND coalesce(o.erased, '') NOT IN (f.erased, 'buyer');

SELECT format('Imported orders whose personal data stays erased: %s', count(*))
    FROM former_erased_imports JOIN imported_orders USING (key) HAVING count(*) > 0;

-- Keeps the consent withdrawn that a later import withdrew. The ids of imports sort by time.
WITH withdrawn AS (
    UPDATE imported_buyers b SET consent_at = NULL, changed_by = f.changed_by, record = jsonb_set_lax(record, '{newsletter_consent}', f.consent)
    FROM former_non_subscribers f WHERE f.user_id = b.user_id AND consent_at IS NOT NULL AND f.changed_by >= b.changed_by
    RETURNING b.user_id),
queued AS (INSERT INTO customer_changes (user_id) TABLE withdrawn),
-- Computing a record again brings back a consent that it has from elsewhere.
records AS (UPDATE customers SET consent_at = NULL WHERE id IN (SELECT customer_id FROM customer_users JOIN withdrawn USING (user_id)))
SELECT format('Imported newsletter consents that stay withdrawn: %s', count(*)) FROM withdrawn HAVING count(*) > 0;
