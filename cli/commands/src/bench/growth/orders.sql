-- A confirmed order of one line for each row of grown.orders, and its holds.

-- The order's side.
INSERT INTO orders.orders (id, user_id, cart_id, currency, subtotal, total, status, version, saga_correlation_id,
        payment_method, shipping_address, created_at, updated_at)
    SELECT grown.id('005', g), buyer, cart, 'EUR', 19.90, 19.90, 'CONFIRMED', 5, grown.id('006', g),
        'pm_card_visa', '{"full_name": "Load Test", "line1": "1 Bench Road", "city": "Berlin", "postal_code": "10115",
            "country_code": "DE"}', at, at
    FROM grown.orders g;
-- Triggers are off while loading.
INSERT INTO orders.order_keys (order_id, recipient, words)
    SELECT grown.id('005', g), 'load test', 'load test' FROM grown.orders g;
INSERT INTO orders.sales (order_id, sold_at, test, payment_method, country_code, currency, goods, discounts, tax, total)
    SELECT grown.id('005', g), at, false, 'card', 'DE', 'EUR', 19.90, 0, 0, 19.90 FROM grown.orders g;
INSERT INTO orders.order_items (order_id, product_id, name, quantity, price, currency, created_at)
    SELECT grown.id('005', g), product, 'Late Riesling ' || n, 1, 19.90, 'EUR', at FROM grown.orders g;
INSERT INTO orders.saga_states (id, correlation_id, status, order_id, payload, created_at, updated_at)
    SELECT grown.id('007', g), grown.id('006', g), 'CONFIRMED', grown.id('005', g), grown.snapshot(g)::jsonb, at, at
    FROM grown.orders g;
INSERT INTO orders.inventory_reservations (order_id, product_id, quantity, reservation_id, status, created_at, expires_at,
        fulfilled_at)
    SELECT grown.id('005', g), product, 1, grown.id('008', g), 'committed', at, at + interval '1 hour', at
    FROM grown.orders g;
INSERT INTO orders.timeline (order_id, event_id, event, service, at)
    SELECT grown.id('005', g), grown.id('10' || step, g), event, 'orders', at
    FROM grown.orders g, unnest(ARRAY['CartCheckoutInitiated', 'OrderPlaced', 'StockReserved', 'PaymentRequested',
        'PaymentProcessed', 'OrderConfirmed']) WITH ORDINALITY AS told (event, step);

-- Its holds.
INSERT INTO catalog.order_holds (order_id, cart_id, reservation_id, status, expires_at, created_at, updated_at)
    SELECT grown.id('005', g), cart, grown.id('008', g), 'committed', at + interval '1 hour', at, at FROM grown.orders g;
INSERT INTO catalog.inventory_reservations (id, product_id, quantity, order_id, reservation_id, status, created_at, expires_at)
    SELECT grown.id('009', g), product, 1, grown.id('005', g), grown.id('008', g), 'committed', at,
        at + interval '1 hour'
    FROM grown.orders g;
