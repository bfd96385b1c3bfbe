-- Earlier sales stay on the day on which they were placed, because the books have reported them there. This is a migration
-- of its own, so that checkouts do not wait for it: the previous one locks orders until its commit.
DO $$ BEGIN
    PERFORM record_sales(array_agg(id), now()) FROM orders
    WHERE status IN ('CONFIRMED', 'SHIPPED', 'DELIVERED') OR status IN ('CANCELLING', 'CANCELLED')
        AND EXISTS (SELECT FROM timeline WHERE order_id = orders.id AND event = 'OrderConfirmed');
END $$;
ANALYZE sales;
