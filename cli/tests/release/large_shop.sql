-- Adds prost.size orders to a shop of release 0.6.0, each with a buyer, a line, a payment, a sale and an email; and a
-- catalogue of one product per 20 orders, in one category per 25 products. One buyer in 3 has an account, and half of
-- those are verified. One in 30 is a guest with a verified account's address. One in 10 has a tag, one in 7 has consented
-- to the newsletter at checkout, and one payment in 200 has a dispute.
SET session_replication_role = replica;
SET synchronous_commit = off;
CREATE TEMP TABLE loaded AS
    SELECT n, size, at, (lpad(to_hex((extract(epoch FROM at) * 1000)::bigint), 12, '0') || '70008' || lpad(to_hex(n), 15, '0'))::uuid AS id
    FROM cast(current_setting('prost.size') AS int) AS size, generate_series(1, size) AS n,
         LATERAL (SELECT now() - interval '3 days' - (size - n) * (interval '20 days' / size) AS at) AS placed;
CREATE TEMP TABLE buyers AS
    SELECT n, id, CASE WHEN n % 30 = 7 THEN lag(id) OVER (ORDER BY n) ELSE id END AS customer_id,
           CASE WHEN n % 7 = 0 THEN at END AS consent_at
    FROM loaded;

INSERT INTO users.users (id, email, username, password_hash, is_guest, email_verified)
    SELECT id, customer_id || '@example.com', 'buyer-' || id, '', n % 3 > 0, n % 6 = 0 FROM buyers;
INSERT INTO payments.payments (id, order_id, user_id, correlation_id, provider, status, payment_method, currency, amount, captured)
    SELECT id, id, id, id, 'manual', 'captured', 'bank_transfer', 'EUR', 20, 20 FROM loaded;
INSERT INTO payments.disputes (payment_id, reference, amount, currency, status, reason, created_at)
    SELECT id, 'L-' || n, 20, 'EUR', 'inquiry', 'unauthorised', at FROM loaded WHERE n % 200 = 0;
UPDATE payments.dispute_revision SET revision = DEFAULT;

SET search_path = orders;
INSERT INTO orders (id, user_id, cart_id, saga_correlation_id, currency, subtotal, total, payment_method, status,
                    shipping_address, created_at, updated_at, change_position, newsletter_consent_at)
    SELECT id, id, id, id, 'EUR', 20, 20, 'bank_transfer', CASE WHEN n % 47 = 0 THEN 'CANCELLED' ELSE 'DELIVERED' END,
           '{"full_name": "Erika Example", "line1": "1 Example Street", "city": "Example", "postal_code": "12345", "country_code": "DE"}',
           at, at, n, consent_at
    FROM loaded JOIN buyers USING (n, id);
INSERT INTO order_items (order_id, product_id, name, quantity, price, currency) SELECT id, id, 'Tea', 1, 20, 'EUR' FROM loaded;
INSERT INTO order_keys (order_id, number, words) SELECT id, 'L-' || n, order_words(id) FROM loaded;
INSERT INTO timeline (order_id, event_id, event, service, at) SELECT id, id, 'OrderConfirmed', 'orders', at FROM loaded;
INSERT INTO mails (id, user_id, template, language, data, sent_at)
    SELECT id, id, 'order_confirmed', 'en', jsonb_build_object('order_id', id), at FROM loaded;
SELECT record_sales(array_agg(id), now()) FROM loaded GROUP BY n / 10000;
INSERT INTO customers (id, email, name, order_count, spent, recent_orders, words, tags, account_id, consent_at)
    SELECT customer_id, customer_id || '@example.com', 'Erika Example', count(*), jsonb_build_object('EUR', 20 * count(*)),
           array_agg(id), 'erika example'::tsvector, CASE WHEN min(n) % 10 = 0 THEN ARRAY['vip'] ELSE '{}' END,
           CASE WHEN min(n) % 3 = 0 THEN customer_id END, max(consent_at)
    FROM buyers GROUP BY customer_id;
INSERT INTO customer_users (user_id, customer_id, username) SELECT id, customer_id, CASE WHEN n % 3 = 0 THEN 'buyer-' || id END FROM buyers;
INSERT INTO tag_changes (customer_id) SELECT id FROM loaded WHERE n % 10 = 0;
INSERT INTO cart.customer_tags (customer_id, keys, tags)
    SELECT id, array_remove(ARRAY[email, account_id::text], NULL), tags FROM customers JOIN loaded USING (id) WHERE n % 10 = 0;
UPDATE cart.customer_tag_feed SET position = (SELECT max(position) FROM tag_changes);

SET search_path = catalog;
INSERT INTO categories (id, name, slug) SELECT id, 'Category ' || n, 'category-' || n FROM loaded WHERE n <= size / 500;
INSERT INTO product_groups (id, name, slug) SELECT id, 'Tea ' || n, 'tea-' || n FROM loaded WHERE n <= size / 20;
INSERT INTO products (id, group_id, name, sku, price, currency, stock_quantity, brand, tags, change_position)
    SELECT id, id, 'Tea ' || n, 'L-' || n, 20, 'EUR', 100, 'Brand ' || n % 100, ARRAY['Tag ' || n % 500], n
    FROM loaded WHERE n <= size / 20;
SELECT index_variants(array_agg(id)) FROM loaded WHERE n <= size / 20 GROUP BY n / 1000;
ANALYZE;
