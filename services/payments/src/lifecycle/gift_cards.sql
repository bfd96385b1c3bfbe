-- Adds the replaced shop's cards and ledger entries to the backup's, because customers hold those cards.

WITH added AS (
    INSERT INTO gift_cards SELECT c.* FROM former_gift_cards, jsonb_populate_record(NULL::gift_cards, fields) c
    ON CONFLICT DO NOTHING RETURNING id)
SELECT format('Gift cards that were issued since the backup, and are kept: %s', count(*)) FROM added HAVING count(*) > 0;

INSERT INTO gift_card_codes SELECT c.* FROM former_gift_card_codes, jsonb_populate_record(NULL::gift_card_codes, fields) c
    ON CONFLICT DO NOTHING;

WITH added AS (
    INSERT INTO gift_card_entries SELECT e.* FROM former_gift_card_entries, jsonb_populate_record(NULL::gift_card_entries, fields) e
    ON CONFLICT DO NOTHING RETURNING *)
SELECT format('Repeat the refund of order %s %s. The card ending in %s already got %s %s, and is not credited twice', e.order_id,
        CASE kind WHEN 'issued' THEN 'as store credit' ELSE 'to its gift card' END, last_characters, trim_scale(e.amount), currency)
    FROM added e JOIN gift_cards c ON c.id = gift_card_id
    WHERE (kind = 'refunded' AND cause IS NULL OR kind = 'issued' AND source = 'store_credit') AND e.order_id IN (SELECT order_id FROM payments)
    ORDER BY e.created_at;

UPDATE gift_cards SET code_sent = true FROM former_gift_cards WHERE id = (fields ->> 'id')::uuid AND fields ->> 'code_sent' = 'true';

UPDATE gift_cards SET note = NULL FROM former_gift_cards
    WHERE id = (fields ->> 'id')::uuid AND note IS NOT NULL AND fields ->> 'note' IS NULL;

-- If both shops used a card after they diverged, their entries can add up to an impossible balance.
WITH ledger AS (
    SELECT c.id, sum(e.amount) AS total, least(greatest(sum(e.amount), 0), c.amount) AS balance
    FROM gift_cards c LEFT JOIN gift_card_entries e ON e.gift_card_id = c.id GROUP BY c.id),
corrected AS (
    INSERT INTO gift_card_entries (id, gift_card_id, kind, amount)
    SELECT gen_random_uuid(), id, CASE WHEN balance > total THEN 'refunded' ELSE 'withdrawn' END, balance - total
    FROM ledger WHERE balance <> total),
kept AS (
    UPDATE gift_cards c SET balance = l.balance, disabled = c.disabled OR f.disabled, revoked = c.revoked OR f.revoked
    FROM former_gift_cards, jsonb_populate_record(NULL::gift_cards, fields) f, ledger l
    WHERE f.id = c.id AND l.id = c.id AND (l.balance <> c.balance OR f.disabled > c.disabled OR f.revoked > c.revoked) RETURNING c.id)
SELECT format('Gift cards that keep their later balance or stay disabled: %s', count(*)) FROM kept HAVING count(*) > 0;
