-- Adds prost.size orders to a shop of release 0.5.0, each with a customer, a line, a payment, a sale and an email; and a
-- catalogue of one product per 20 orders, in one category per 25 products. One customer in 10 has a tag, and one payment
-- in 200 a dispute.
SET session_replication_role = replica;
SET synchronous_commit = off;
CREATE TEMP TABLE loaded AS
    SELECT n, size, at, (lpad(to_hex((extract(epoch FROM at) * 1000)::bigint), 12, '0') || '70008' || lpad(to_hex(n), 15, '0'))::uuid AS id
    FROM cast(current_setting('prost.size') AS int) AS size, generate_series(1, size) AS n,
         LATERAL (SELECT now() - interval '3 days' - (size - n) * (interval '20 days' / size) AS at) AS placed;

INSERT INTO users.users (id, email, username, password_hash, is_guest)
    SELECT id, id || '@example.com', 'buyer-' || id, '', n % 3 > 0 FROM loaded;
INSERT INTO payments.payments (id, order_id, user_id, correlation_id, provider, status, payment_method, currency, amount, captured)
    SELECT id, id, id, id, 'manual', 'captured', 'bank_transfer', 'EUR', 20, 20 FROM loaded;
INSERT INTO payments.disputes (payment_id, reference, amount, currency, status, reason, created_at)
    SELECT id, 'L-' || n, 20, 'EUR', 'inquiry', 'unauthorised', at FROM loaded WHERE n % 200 = 0;

SET search_path = orders;
INSERT INTO orders (id, user_id, cart_id, saga_correlation_id, currency, subtotal, total, payment_method, status,
                    shipping_address, created_at, updated_at, change_position)
    SELECT id, id, id, id, 'EUR', 20, 20, 'bank_transfer', CASE WHEN n % 47 = 0 THEN 'CANCELLED' ELSE 'DELIVERED' END,
           '{"full_name": "Erika Example", "line1": "1 Example Street", "city": "Example", "postal_code": "12345", "country_code": "DE"}',
           at, at, n
    FROM loaded;
INSERT INTO order_items (order_id, product_id, name, quantity, price, currency) SELECT id, id, 'Tea', 1, 20, 'EUR' FROM loaded;
INSERT INTO order_keys (order_id, number, words) SELECT id, 'L-' || n, order_words(id) FROM loaded;
INSERT INTO timeline (order_id, event_id, event, service, at) SELECT id, id, 'OrderConfirmed', 'orders', at FROM loaded;
INSERT INTO mails (id, user_id, template, language, data, sent_at)
    SELECT id, id, 'order_confirmed', 'en', jsonb_build_object('order_id', id), at FROM loaded;
SELECT record_sales(array_agg(id), now()) FROM loaded GROUP BY n / 10000;
INSERT INTO customers (id, email, name, order_count, spent, recent_orders, words, tags)
    SELECT id, id || '@example.com', 'Erika Example', 1, '{"EUR": 20}', ARRAY[id], 'erika example'::tsvector,
           CASE WHEN n % 10 = 0 THEN ARRAY['vip'] ELSE '{}' END
    FROM loaded;
INSERT INTO customer_users (user_id, customer_id) SELECT id, id FROM loaded;

SET search_path = catalog;
INSERT INTO categories (id, name, slug) SELECT id, 'Category ' || n, 'category-' || n FROM loaded WHERE n <= size / 500;
INSERT INTO product_groups (id, name, slug) SELECT id, 'Tea ' || n, 'tea-' || n FROM loaded WHERE n <= size / 20;
INSERT INTO products (id, group_id, name, sku, price, currency, stock_quantity, brand, tags, change_position)
    SELECT id, id, 'Tea ' || n, 'L-' || n, 20, 'EUR', 100, 'Brand ' || n % 100, ARRAY['Tag ' || n % 500], n
    FROM loaded WHERE n <= size / 20;
SELECT count(index_variant(id)) FROM loaded WHERE n <= size / 20;
ANALYZE;
