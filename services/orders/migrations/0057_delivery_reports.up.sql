CREATE TABLE delivery_reports (
    order_id     uuid        PRIMARY KEY,
    token        uuid        NOT NULL DEFAULT gen_random_uuid(),
    due_at       timestamptz NOT NULL DEFAULT now(),
    leased_until timestamptz,
    attempts     integer     NOT NULL DEFAULT 0
);
COMMENT ON TABLE delivery_reports IS 'orders whose address and parcels must be reported to the payments service';
COMMENT ON COLUMN delivery_reports.token IS 'replaced by each change, so that a report in progress does not delete the row';
CREATE INDEX delivery_reports_due ON delivery_reports (due_at);

-- Any order that can have had a balance may have been paid in part with PayPal. The argument names the order's column.
CREATE FUNCTION queue_delivery_report() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO delivery_reports (order_id)
        SELECT id FROM orders WHERE id = (to_jsonb(NEW) ->> TG_ARGV[0])::uuid AND shipping_address IS NOT NULL
            AND (edited OR payment_method IN ('paypal', 'bank_transfer', 'cash_on_delivery'))
        ON CONFLICT (order_id) DO UPDATE SET token = excluded.token, due_at = now(), attempts = 0;
    RETURN NULL;
END $$;
CREATE TRIGGER orders_queue_delivery_reports AFTER UPDATE OF shipping_address, balance_due ON orders FOR EACH ROW
    WHEN (OLD.shipping_address <> NEW.shipping_address OR OLD.balance_due > coalesce(NEW.balance_due, 0))
    EXECUTE FUNCTION queue_delivery_report('id');
CREATE TRIGGER fulfillments_queue_delivery_reports AFTER INSERT OR UPDATE OF tracking, cancelled_at ON fulfillments
    FOR EACH ROW WHEN (NEW.tracking IS NOT NULL) EXECUTE FUNCTION queue_delivery_report('order_id');
