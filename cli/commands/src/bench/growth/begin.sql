-- What the next three files count with, in a schema of its own: a row for each order to come. prost.grown says how many.
CREATE SCHEMA grown;

-- Spread over the last year, the latest yesterday. head and tail make ids that look like UUIDv7 of that time, so that
-- indexes grow at their right edge as they do in life; carts are random. The first million of orders bring a user and a
-- product each; what follows is bought by and from them in turn.
CREATE UNLOGGED TABLE grown.orders AS
    WITH wanted (size) AS (SELECT current_setting('prost.grown')::bigint),
    moments AS MATERIALIZED (
        SELECT n, at, lpad(to_hex((extract(epoch FROM at) * 1000)::bigint), 12, '0') || '7' AS head,
            '8' || lpad(to_hex(n), 15, '0') AS tail
        FROM (SELECT n, now() - interval '1 day' - (size - n) * (interval '365 days' / size) AS at
              FROM wanted, generate_series(1, size) AS n) AS times)
    SELECT moments.*, md5('cart ' || moments.n)::uuid AS cart, (first.head || '004' || first.tail)::uuid AS buyer,
        (first.head || '002' || first.tail)::uuid AS product
    FROM moments JOIN moments AS first ON first.n = (moments.n - 1) % 1000000 + 1
    ORDER BY moments.n;
ANALYZE grown.orders;

-- The id of the thing of this kind (three hexadecimal digits) that belongs to an order.
CREATE FUNCTION grown.id(kind text, grown.orders) RETURNS uuid LANGUAGE sql IMMUTABLE AS $$
    SELECT ($2.head || $1 || $2.tail)::uuid
$$;

-- What was checked out.
CREATE FUNCTION grown.snapshot(grown.orders) RETURNS text LANGUAGE sql STABLE AS $$
    SELECT format('{"order_id": "%s", "cart_id": "%s", "user_id": "%s", "correlation_id": "%s", "lines": [{"product_id": "%s",
        "name": "Late Riesling %s", "quantity": 1, "unit_price": {"amount": "19.90", "currency": "EUR"}}], "total":
        {"amount": "19.90", "currency": "EUR"}, "payment_method": "pm_card_visa", "shipping_address": {"full_name":
        "Load Test", "line1": "1 Bench Road", "city": "Berlin", "postal_code": "10115", "country_code": "DE"}}',
        grown.id('005', $1), $1.cart, $1.buyer, grown.id('006', $1), $1.product, $1.n)
$$;
