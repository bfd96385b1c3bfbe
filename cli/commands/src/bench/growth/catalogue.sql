-- The products (in both schemas) and users of the first million of orders.

INSERT INTO catalog.categories (id, name)
    SELECT ('00000000-0000-7001-8000-' || lpad(n::text, 12, '0'))::uuid, 'Grown category ' || n
    FROM generate_series(0, 49) n;

INSERT INTO catalog.product_groups (id, name, slug)
    SELECT product, 'Grown ' || n, 'grown-' || n FROM grown.orders g WHERE n <= 1000000;

WITH made AS (
    INSERT INTO catalog.products (id, group_id, name, sku, price, currency, description, stock_quantity, category_id, created_at,
            updated_at)
        SELECT product, product,
            (ARRAY['Dark', 'Green', 'Golden', 'Quiet', 'Bold', 'Late'])[n % 6 + 1] || ' '
                || (ARRAY['Espresso', 'Riesling', 'Lemonade', 'Porter', 'Tea', 'Cider', 'Kombucha'])[n % 7 + 1] || ' ' || n,
            'GROWN-' || n, n % 900 + 1, 'EUR', 'Picked by hand in valley ' || n % 1000, 1000000,
            ('00000000-0000-7001-8000-' || lpad((n % 50)::text, 12, '0'))::uuid, at, at
        FROM grown.orders g WHERE n <= 1000000
        RETURNING id, name, sku, price, currency, version)
INSERT INTO cart.products (product_id, name, sku, price, currency, version) SELECT * FROM made;

-- What orders.sql sells of each has been delivered, too.
INSERT INTO catalog.inventory_history (id, product_id, change, stock_quantity, reason, actor, created_at)
    SELECT grown.id('003', g), product, delivered, delivered, 'first delivery', 'bench', at
    FROM grown.orders g, LATERAL (SELECT 1000001 + (current_setting('prost.grown')::bigint - n) / 1000000) AS l (delivered)
    WHERE n <= 1000000;

-- One shared hash, and of no password: tokens are signed for those who shop.
INSERT INTO users.users (id, email, username, password_hash, created_at, updated_at)
    SELECT buyer, 'grown-' || n || '@prost.example', 'grown-' || n,
        '$2b$10$abcdefghijklmnopqrstuuAk5u2PzAqKGGgXbCkpQb4uLkb3nGg9K', at, at
    FROM grown.orders g WHERE n <= 1000000;

-- A session for each.
INSERT INTO users.refresh_tokens (token_hash, session_id, user_id, created_at, expires_at)
    SELECT sha256(int8send(n)), grown.id('00f', g), buyer, now(), now() + interval '30 days'
    FROM grown.orders g WHERE n <= 1000000;
