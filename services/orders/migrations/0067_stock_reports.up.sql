ALTER TABLE fulfillments ADD COLUMN location_id uuid;
COMMENT ON COLUMN fulfillments.location_id IS 'the location that the goods left; null if none was named';
ALTER TABLE order_items ADD COLUMN components jsonb;
COMMENT ON COLUMN order_items.components IS 'the contents of one unit of a bundle, as sold; null for other products';

CREATE TABLE restock_locations (
    order_id    uuid    NOT NULL REFERENCES orders ON DELETE CASCADE,
    product_id  uuid    NOT NULL,
    location_id uuid    NOT NULL,
    quantity    integer NOT NULL CHECK (quantity > 0),
    PRIMARY KEY (order_id, product_id, location_id)
);
COMMENT ON TABLE restock_locations IS 'units that had shipped, and were restocked at a location that staff named';

CREATE TABLE stock_reports (
    order_id uuid        PRIMARY KEY REFERENCES orders ON DELETE CASCADE,
    token    uuid        NOT NULL DEFAULT gen_random_uuid(),
    due_at   timestamptz NOT NULL DEFAULT now(),
    attempts integer     NOT NULL DEFAULT 0
);
COMMENT ON TABLE stock_reports IS 'orders whose units must be reported to the products service';
COMMENT ON COLUMN stock_reports.token IS 'replaced by each change, so that a report in progress does not delete the row';
CREATE INDEX stock_reports_due ON stock_reports (due_at);

-- The argument names the order's column.
CREATE FUNCTION queue_stock_report() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO stock_reports (order_id) VALUES ((to_jsonb(NEW) ->> TG_ARGV[0])::uuid)
        ON CONFLICT (order_id) DO UPDATE SET token = excluded.token, due_at = now(), attempts = 0;
    RETURN NULL;
END $$;
CREATE TRIGGER shipments_queue_stock_reports AFTER UPDATE OF status ON orders FOR EACH ROW
    WHEN ((OLD.status IN ('SHIPPED', 'DELIVERED')) <> (NEW.status IN ('SHIPPED', 'DELIVERED')))
    EXECUTE FUNCTION queue_stock_report('id');
CREATE TRIGGER units_queue_stock_reports AFTER UPDATE OF shipped, cancelled, restocked, written_off ON order_items FOR EACH ROW
    WHEN ((OLD.shipped, OLD.cancelled, OLD.restocked, OLD.written_off) <> (NEW.shipped, NEW.cancelled, NEW.restocked, NEW.written_off))
    EXECUTE FUNCTION queue_stock_report('order_id');
CREATE TRIGGER edits_queue_stock_reports AFTER INSERT ON order_items FOR EACH ROW WHEN (NEW.edit_id IS NOT NULL)
    EXECUTE FUNCTION queue_stock_report('order_id');
