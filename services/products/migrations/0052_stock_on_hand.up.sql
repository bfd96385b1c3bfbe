-- In the order of a checkout, so that one in progress can finish.
LOCK TABLE order_holds, inventory_reservations, products, inventory_history, edit_holds;

CREATE TABLE locations (
    id           uuid    PRIMARY KEY,
    name         text    NOT NULL,
    sells_online boolean NOT NULL,
    is_default   boolean NOT NULL DEFAULT false,
    deleted_at   timestamptz,
    CONSTRAINT locations_default_sells CHECK (NOT is_default OR sells_online AND deleted_at IS NULL)
);
CREATE UNIQUE INDEX locations_name_living ON locations (lower(name)) WHERE deleted_at IS NULL;
CREATE UNIQUE INDEX locations_one_default ON locations (is_default) WHERE is_default;
INSERT INTO locations (id, name, sells_online, is_default) VALUES (gen_random_uuid(), 'Main location', true, true);

CREATE TABLE stock_levels (
    product_id  uuid    NOT NULL REFERENCES products (id),
    location_id uuid    NOT NULL REFERENCES locations (id),
    on_hand     integer NOT NULL,
    PRIMARY KEY (product_id, location_id)
);
COMMENT ON TABLE stock_levels IS
    'Units at each location except the default one, which has available + committed - those of the other online locations';
CREATE INDEX stock_levels_by_location ON stock_levels (location_id, product_id);

CREATE TABLE stock_movements (
    id                uuid        PRIMARY KEY,
    product_id        uuid        NOT NULL REFERENCES products (id),
    location_id       uuid        NOT NULL,
    change            integer     NOT NULL,
    kind              text        NOT NULL,
    reason            text,
    actor             text        NOT NULL,
    order_id          uuid,
    named_location_id uuid,
    is_hidden         boolean     NOT NULL,
    created_at        timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE stock_movements IS 'Changes of the stock on hand. The others are the inventory_history without has_movements';
COMMENT ON COLUMN stock_movements.named_location_id IS 'The location that the order named, if any';
COMMENT ON COLUMN stock_movements.is_hidden IS 'The units had left before the stock on hand was recorded';
CREATE INDEX stock_movements_of_product ON stock_movements (product_id, id);
CREATE INDEX stock_movements_of_order ON stock_movements (order_id) WHERE order_id IS NOT NULL;
ALTER TABLE inventory_history ADD COLUMN has_movements boolean NOT NULL DEFAULT false;

CREATE TABLE incoming_stock (
    id          uuid    PRIMARY KEY,
    product_id  uuid    NOT NULL REFERENCES products (id),
    location_id uuid    NOT NULL REFERENCES locations (id),
    quantity    integer NOT NULL CHECK (quantity > 0),
    expected_on date    NOT NULL
);
CREATE INDEX incoming_stock_of_product ON incoming_stock (product_id);
CREATE INDEX incoming_stock_by_location ON incoming_stock (location_id);
CREATE INDEX incoming_stock_by_date ON incoming_stock (expected_on, id);

ALTER TABLE inventory_reservations ADD COLUMN settled integer;
ALTER TABLE inventory_reservations ALTER COLUMN settled SET DEFAULT 0;
COMMENT ON COLUMN inventory_reservations.settled IS
    'Units that were shipped or cancelled. Null in a line from before 0.5.0 until its order is reported';
ALTER TABLE order_holds ADD COLUMN units_version bigint, ADD COLUMN bundles jsonb;
COMMENT ON COLUMN order_holds.units_version IS 'The version of the order when its units were last reported';
COMMENT ON COLUMN order_holds.bundles IS 'The contents of its bundles as they were sold; null without any';
ALTER TABLE edit_holds ADD COLUMN advanced jsonb;
COMMENT ON COLUMN edit_holds.advanced IS 'Removed units that were restocked in advance, to pay for added ones';

CREATE TABLE untracked_sales (
    order_id   uuid    NOT NULL REFERENCES order_holds (order_id) ON DELETE CASCADE,
    product_id uuid    NOT NULL,
    ordered    integer NOT NULL,
    unshipped  integer NOT NULL CHECK (unshipped > 0),
    PRIMARY KEY (order_id, product_id)
);
COMMENT ON TABLE untracked_sales IS 'Committed units that were sold untracked, and so are in no reservation';
CREATE INDEX untracked_sales_of_product ON untracked_sales (product_id);

CREATE FUNCTION forget_untracked_sales() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    DELETE FROM untracked_sales WHERE order_id = NEW.order_id;
    RETURN NULL;
END $$;
CREATE TRIGGER releases_forget_untracked_sales AFTER UPDATE OF status ON order_holds FOR EACH ROW
    WHEN (NEW.status = 'released') EXECUTE FUNCTION forget_untracked_sales();

CREATE TABLE stock_backfill (pending boolean PRIMARY KEY CHECK (pending));
COMMENT ON TABLE stock_backfill IS 'Has a row until the open orders from before 0.5.0 have been reported';
INSERT INTO stock_backfill SELECT true WHERE EXISTS (SELECT FROM order_holds);

CREATE FUNCTION committed_units(product uuid) RETURNS integer LANGUAGE plpgsql STABLE PARALLEL SAFE
    SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    RETURN (SELECT coalesce(sum(quantity - settled), 0) FROM inventory_reservations
            WHERE product_id = product AND quantity > settled AND released_at IS NULL)
        + (SELECT coalesce(sum(unshipped), 0) FROM untracked_sales WHERE product_id = product);
END $$;

ALTER TABLE products
    ADD COLUMN is_bundle boolean NOT NULL DEFAULT false,
    ADD COLUMN low_stock_threshold integer,
    ADD COLUMN shortage integer NOT NULL DEFAULT 0,
    DROP CONSTRAINT products_stock_not_negative,
    ADD CONSTRAINT products_stock_not_negative CHECK (stock_quantity >= -shortage OR stock_policy <> 'tracked') NOT VALID;
COMMENT ON COLUMN products.is_bundle IS 'Its own stock is 0 and tracked, so that earlier releases do not sell it';
COMMENT ON COLUMN products.shortage IS 'Sold units that a count did not find. A sale never raises it';

CREATE FUNCTION reduce_shortage() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    UPDATE products SET shortage = greatest(-stock_quantity, 0) WHERE id = NEW.id;
    RETURN NULL;
END $$;
CREATE TRIGGER products_reduce_shortage AFTER UPDATE OF stock_quantity ON products FOR EACH ROW
    WHEN (NEW.shortage > 0 AND NEW.shortage > -NEW.stock_quantity) EXECUTE FUNCTION reduce_shortage();

CREATE TABLE bundle_components (
    bundle_id    uuid    NOT NULL REFERENCES products (id),
    component_id uuid    NOT NULL REFERENCES products (id),
    quantity     integer NOT NULL CHECK (quantity > 0),
    position     integer NOT NULL,
    PRIMARY KEY (bundle_id, component_id)
);
CREATE INDEX bundle_components_by_component ON bundle_components (component_id);

CREATE TABLE changed_bundles (bundle_id uuid NOT NULL);
COMMENT ON TABLE changed_bundles IS
    'Bundles whose components changed, for webhooks and the change feed. It has no key, so that sales do not wait for each other';

CREATE FUNCTION next_delivery(product uuid, units_needed integer) RETURNS date LANGUAGE plpgsql STABLE PARALLEL SAFE
    SET search_path FROM CURRENT AS $$
BEGIN
    RETURN (SELECT min(expected_on) FROM (
        SELECT expected_on, sum(quantity) OVER (ORDER BY expected_on) AS units
        FROM incoming_stock JOIN locations l ON l.id = location_id WHERE product_id = product AND sells_online) due
        WHERE units >= units_needed AND expected_on >= current_date);
END $$;
COMMENT ON FUNCTION next_delivery IS 'The first date, not in the past, by which this many units will have arrived';

CREATE FUNCTION bundle_of(bundle uuid) RETURNS jsonb LANGUAGE plpgsql STABLE PARALLEL SAFE
    SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    RETURN (SELECT jsonb_build_object(
            'components', coalesce(jsonb_agg(jsonb_build_object('product_id', p.id, 'name', p.name, 'sku', p.sku,
                'quantity', c.quantity) ORDER BY c.position), '[]'),
            'stock', min(enough_for),
            'limit', min(enough_for) FILTER (WHERE p.stock_policy = 'tracked' OR p.deleted_at IS NOT NULL),
            'expected_on', CASE WHEN bool_and(due IS NOT NULL) FILTER (WHERE enough_for = 0) THEN max(due) END,
            'is_broken', bool_or(p.deleted_at IS NOT NULL) IS TRUE)
        FROM bundle_components c JOIN products p ON p.id = c.component_id,
        LATERAL (SELECT CASE WHEN p.deleted_at IS NOT NULL THEN 0
            WHEN p.stock_policy <> 'untracked' THEN greatest(p.stock_quantity, 0) / c.quantity END AS enough_for) stock,
        LATERAL (SELECT CASE WHEN enough_for = 0 AND p.stock_policy = 'backorder'
            THEN next_delivery(p.id, c.quantity - p.stock_quantity) END AS due) delivery
        WHERE c.bundle_id = bundle);
END $$;
COMMENT ON FUNCTION bundle_of IS
    'The contents of a bundle. stock: how many its counted components make. limit: how many can be sold. Both can be null';

CREATE FUNCTION least_quantity(rules jsonb) RETURNS integer LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN coalesce((rules #>> '{quantity,min}')::integer, 1);

CREATE FUNCTION can_be_bought(id uuid, is_bundle boolean, stock integer, policy text, rules jsonb) RETURNS boolean
    LANGUAGE sql STABLE PARALLEL SAFE
RETURN (stock > 0 OR policy <> 'tracked' OR is_bundle) AND (rules IS NULL AND NOT is_bundle OR CASE
    WHEN is_bundle THEN ((bundle_of(id) ->> 'limit')::integer < least_quantity(rules)) IS NOT TRUE
    ELSE policy <> 'tracked' OR stock >= least_quantity(rules) END);
COMMENT ON FUNCTION can_be_bought IS
    'The only rule for whether a variant is in stock. The conditions before CASE let the planner use its statistics';

CREATE FUNCTION counted_stock(id uuid, is_bundle boolean, stock integer, policy text) RETURNS integer
    LANGUAGE sql STABLE PARALLEL SAFE
RETURN CASE WHEN is_bundle THEN (bundle_of(id) ->> 'stock')::integer WHEN policy <> 'untracked' THEN stock END;
COMMENT ON FUNCTION counted_stock IS 'The available stock; null if it is not tracked';
