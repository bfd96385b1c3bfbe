-- Earlier orders keep the number that their owners were sent: the last eight digits of the id. Where several share it,
-- the later ones get -2, -3 and so on. This is a migration of its own, so that checkouts do not wait for it: creating the
-- triggers locks orders until the commit.
INSERT INTO order_keys (order_id, number, recipient)
    SELECT id, short || coalesce('-' || nullif(row_number() OVER (PARTITION BY short ORDER BY id), 1), ''),
           array_to_tsvector(name_words(name))
    FROM (SELECT id, upper(right(id::text, 8)) COLLATE "C" AS short, shipping_address ->> 'full_name' AS name
          FROM orders WHERE NOT EXISTS (SELECT FROM order_keys WHERE order_id = orders.id)
          -- The lock that the foreign key takes anyway. Taken here, it skips orders that are being deleted.
          FOR KEY SHARE) AS earlier
    ORDER BY id
    ON CONFLICT (order_id) DO NOTHING;
ANALYZE order_keys;
