-- Loads prost.size customers with one order each, spread over 170 days. Triggers and the shop derive the rest.
-- One surname has 5% of the customers, one 1%, and the others ten each.
SET search_path = orders;
CREATE TEMP TABLE loaded AS
    SELECT n, at, (head || '001' || tail)::uuid AS id, (head || '002' || tail)::uuid AS buyer, size - n < size / 200 AS is_new,
           (ARRAY['Ines', 'Jörg', 'Ada', 'Omar', 'Léa', 'Piet', 'Noa'])[n % 7 + 1] || ' ' || CASE
               WHEN n % 20 = 0 THEN 'Müller' WHEN n % 100 = 1 THEN 'Probst'
               ELSE 'N' || translate(left(md5((n / 10)::text), 8), '0123456789', 'ghijklmnop') END AS name
    FROM cast(current_setting('prost.size') AS int) AS size, generate_series(1, size) AS n,
         LATERAL (SELECT now() - (size - n) * (interval '170 days' / size) AS at) AS placed,
         LATERAL (SELECT lpad(to_hex((extract(epoch FROM at) * 1000)::bigint), 12, '0') || '7' AS head,
                         '8' || lpad(to_hex(n), 15, '0') AS tail) AS parts;
INSERT INTO users.users (id, email, username, password_hash, is_guest, created_at)
    SELECT buyer, 'buyer' || n || '@example.com', 'guest-' || buyer, '', true, at FROM loaded;
INSERT INTO orders (id, user_id, cart_id, saga_correlation_id, currency, subtotal, total, payment_method, status,
                    shipping_address, newsletter_consent_at, refunds_revision, created_at)
    SELECT id, buyer, id, id, 'EUR', 20, 20, 'hosted',
           CASE WHEN n % 19 = 0 THEN 'COMPENSATED' WHEN n % 47 = 0 THEN 'CANCELLED' WHEN NOT is_new THEN 'DELIVERED'
                WHEN n % 3 = 0 THEN 'INVENTORY_RESERVED' ELSE 'CONFIRMED' END,
           jsonb_build_object('full_name', name, 'line1', 'Teeweg 1', 'city', 'Berlin', 'postal_code', '10115', 'country_code', 'DE'),
           CASE WHEN n % 6 = 0 THEN at END, (n % 53 = 0)::int, at
    FROM loaded;
INSERT INTO order_items (order_id, product_id, name, quantity, price, currency) SELECT id, id, 'Tea', 1, 20, 'EUR' FROM loaded;
INSERT INTO order_tags SELECT id, '{Gift}', '{gift}' FROM loaded WHERE n % 101 = 0;
INSERT INTO returns (id, order_id, number, status, reason, created_at, updated_at)
    SELECT id, id, n, 'CLOSED', 'OTHER', at, at FROM loaded WHERE n % 53 = 0;
INSERT INTO order_refunds (id, order_id, kind, status, amount, tax, currency, created_at, succeeded_at)
    SELECT id, id, 'amount', 'succeeded', 10 + n % 2 * 10, 0, 'EUR', at, at FROM loaded WHERE n % 53 = 0;
ANALYZE;
