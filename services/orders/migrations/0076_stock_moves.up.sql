CREATE TABLE stock_moves (
    id          bigint      GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id    uuid        NOT NULL REFERENCES orders ON DELETE CASCADE,
    version     bigint      NOT NULL,
    product_id  uuid        NOT NULL,
    location_id uuid,
    shipped     integer     NOT NULL DEFAULT 0,
    restocked   integer     NOT NULL DEFAULT 0,
    written_off integer     NOT NULL DEFAULT 0,
    made_at     timestamptz NOT NULL DEFAULT clock_timestamp() + interval '2 seconds'
);
COMMENT ON TABLE stock_moves IS 'changes to the units on the shelves, until the products service has their times';
COMMENT ON COLUMN stock_moves.version IS 'the version of the order with the change';
COMMENT ON COLUMN stock_moves.made_at IS 'when the response to the change stops waiting for its report';
CREATE INDEX stock_moves_of_order ON stock_moves (order_id);

-- The triggers are deferred, so that the order has its new version.
CREATE FUNCTION record_parcel_moves() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO stock_moves (order_id, version, product_id, location_id, shipped)
    SELECT o.id, o.version, i.product_id,
        CASE WHEN (i.price_details @> '{"needs_no_shipping": true}') IS NOT TRUE THEN NEW.location_id END,
        CASE TG_OP WHEN 'INSERT' THEN p.quantity ELSE -p.quantity END
    FROM orders o JOIN order_items i ON i.order_id = o.id
        JOIN fulfillment_items p ON p.fulfillment_id = NEW.id AND p.product_id = coalesce(i.line_key, i.product_id)
    WHERE o.id = NEW.order_id;
    RETURN NULL;
END $$;
-- A parcel with its order's id left before parcels were stored.
CREATE CONSTRAINT TRIGGER parcels_record_moves AFTER INSERT ON fulfillments DEFERRABLE INITIALLY DEFERRED
    FOR EACH ROW WHEN (NEW.id <> NEW.order_id) EXECUTE FUNCTION record_parcel_moves();
CREATE CONSTRAINT TRIGGER cancelled_parcels_record_moves AFTER UPDATE OF cancelled_at ON fulfillments
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (OLD.cancelled_at IS NULL AND NEW.cancelled_at IS NOT NULL)
    EXECUTE FUNCTION record_parcel_moves();

CREATE FUNCTION record_restock_moves() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    lost integer := NEW.written_off - OLD.written_off;
    -- Cancelled units never left their shelf.
    came_back integer := NEW.restocked - OLD.restocked + lost - (NEW.cancelled - OLD.cancelled);
BEGIN
    INSERT INTO stock_moves (order_id, version, product_id, restocked, written_off)
    SELECT id, version, NEW.product_id, came_back, lost FROM orders WHERE id = NEW.order_id AND (came_back, lost) <> (0, 0);
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER restocks_record_moves AFTER UPDATE OF restocked, written_off ON order_items
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN ((OLD.restocked, OLD.written_off) <> (NEW.restocked, NEW.written_off))
    EXECUTE FUNCTION record_restock_moves();

-- record_restock_moves has recorded these units without a location.
CREATE FUNCTION locate_restock_moves() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO stock_moves (order_id, version, product_id, location_id, restocked)
    SELECT id, version, NEW.product_id, side.location_id, side.sign * (NEW.quantity - coalesce(OLD.quantity, 0))
    FROM orders, (VALUES (NEW.location_id, 1), (NULL, -1)) AS side (location_id, sign) WHERE id = NEW.order_id;
    RETURN NULL;
END $$;
CREATE CONSTRAINT TRIGGER locations_record_moves AFTER INSERT OR UPDATE OF quantity ON restock_locations
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION locate_restock_moves();
