-- What a checkout leaves behind besides its order. What is kept for 30 days (carts, events, idempotency records) is there
-- for the orders of the last 30.

-- Its cart.
INSERT INTO cart.carts (id, user_id, status, total, currency, version, order_id, created_at, updated_at)
    SELECT cart, buyer, 'ordered', 19.90, 'EUR', 3, grown.id('005', g), at, at
    FROM grown.orders g WHERE at > now() - interval '30 days';
INSERT INTO cart.cart_items (id, cart_id, product_id, quantity, price, currency, created_at, updated_at)
    SELECT grown.id('00a', g), cart, product, 1, 19.90, 'EUR', at, at
    FROM grown.orders g WHERE at > now() - interval '30 days';
INSERT INTO cart.saga_states (id, correlation_id, status, cart_id, order_id, payload, created_at, updated_at, expires_at)
    SELECT grown.id('00b', g), grown.id('006', g), 'completed', cart, grown.id('005', g), grown.snapshot(g)::jsonb,
        at, at, at + interval '1 hour'
    FROM grown.orders g WHERE at > now() - interval '30 days';
INSERT INTO cart.inventory_locks (id, cart_id, product_id, quantity, reservation_id, order_id, status, created_at, expires_at)
    SELECT grown.id('00c', g), cart, product, 1, grown.id('008', g), grown.id('005', g), 'committed',
        at, at + interval '1 hour'
    FROM grown.orders g WHERE at > now() - interval '30 days';

-- Carts that somebody left, one for four orders; after 30 days they are abandoned, after 30 more they are gone.
INSERT INTO cart.carts (id, user_id, total, currency)
    SELECT md5('left ' || n)::uuid, buyer, 19.90, 'EUR'
    FROM grown.orders g WHERE n % 4 = 0 AND at > now() - interval '60 days';
INSERT INTO cart.cart_items (id, cart_id, product_id, quantity, price, currency)
    SELECT grown.id('010', g), md5('left ' || n)::uuid, product, 1, 19.90, 'EUR'
    FROM grown.orders g WHERE n % 4 = 0 AND at > now() - interval '60 days';

-- Its payment, and the books of the test provider. One in fifty got something back.
INSERT INTO payments.payments (id, order_id, user_id, amount, currency, payment_method, provider, provider_ref, status,
        captured, correlation_id, requested_by, attempts, version, created_at, updated_at)
    SELECT grown.id('00d', g), grown.id('005', g), buyer, 19.90, 'EUR', 'pm_card_visa', 'test',
        'test_' || n, 'captured', 19.90, grown.id('006', g), grown.id('104', g), 1, 1, at, at
    FROM grown.orders g;
INSERT INTO payments.test_provider_charges (key, order_id, amount, currency, payment_method, status, created_at)
    SELECT grown.id('00d', g), grown.id('005', g), 19.90, 'EUR', 'pm_card_visa', 'captured', at FROM grown.orders g;
INSERT INTO payments.refunds (id, payment_id, amount, currency, reason, status, created_at, updated_at)
    SELECT grown.id('00e', g), grown.id('00d', g), 1, 'EUR', 'broken', 'succeeded', at, at FROM grown.orders g WHERE n % 50 = 0;

-- What each service recorded in the last 30 days, in partitions by day, and what it handled.
DO $$
DECLARE
    service record;
    day     date;
    name    text;
BEGIN
    FOR service IN SELECT * FROM (VALUES
        ('cart', '{ItemAddedToCart, CartCheckoutInitiated}'::text[], 3),
        ('orders', '{OrderPlaced, PaymentRequested, OrderConfirmed}', 3),
        ('catalog', '{StockReserved}', 2),
        ('payments', '{PaymentProcessed}', 1)) AS s (schema, events, handled)
    LOOP
        FOR day IN SELECT (now() AT TIME ZONE 'UTC')::date - age FROM generate_series(2, 31) AS age LOOP
            name := 'events_' || to_char(day, 'YYYYMMDD');
            EXECUTE format('CREATE TABLE %1$I.%2$I PARTITION OF %1$I.events FOR VALUES FROM (%3$L) TO (%4$L)', service.schema, name,
                day::timestamp AT TIME ZONE 'UTC', (day + 1)::timestamp AT TIME ZONE 'UTC');
        END LOOP;
        EXECUTE format($insert$
            INSERT INTO %I.events (event_id, recorded_at, event_type, aggregate_type, aggregate_id, correlation_id, exchange,
                    routing_key, envelope)
                SELECT grown.id('10' || step, g), at, event, 'Order', grown.id('005', g), grown.id('006', g),
                    'orders.events', 'order.placed', grown.snapshot(g)::json
                FROM grown.orders g, unnest($1) WITH ORDINALITY AS told (event, step) WHERE at > now() - interval '30 days'
            $insert$, service.schema) USING service.events;
        EXECUTE format($insert$
            INSERT INTO %I.idempotency_records (event_id, service_name, action, result, created_at)
                SELECT grown.id('10' || step, g), %1$L, 'handler', '"applied"', at
                FROM grown.orders g, generate_series(1, $1) AS step WHERE at > now() - interval '30 days'
            $insert$, service.schema) USING service.handled;
    END LOOP;
END $$;
