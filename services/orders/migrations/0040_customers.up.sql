-- Customer records (ADR 56).
CREATE TABLE customers (
    id               uuid        PRIMARY KEY, -- UUIDv7
    email            text        NOT NULL,
    created_at       timestamptz NOT NULL DEFAULT now(),
    -- Entered by staff.
    created_by_staff boolean     NOT NULL DEFAULT false,
    entered_name     text,
    phone            text,
    note             text,
    tags             text[]      NOT NULL DEFAULT '{}',
    addresses        jsonb       NOT NULL DEFAULT '[]',
    consent          boolean,
    consent_set_at   timestamptz,
    -- Derived from those, the users and their orders.
    name             text,
    words            tsvector,
    tag_keys         text[],
    account_id       uuid,
    consent_at       timestamptz,
    order_count      integer     NOT NULL DEFAULT 0,
    spent            jsonb       NOT NULL DEFAULT '{}',
    recent_orders    uuid[]      NOT NULL DEFAULT '{}'
) WITH (fillfactor = 80);
COMMENT ON COLUMN customers.spent IS 'amounts after refunds, by currency code';
CREATE UNIQUE INDEX customers_email ON customers (lower(email COLLATE "C"));
CREATE INDEX customers_words ON customers USING gin (words) WITH (gin_pending_list_limit = 256) WHERE words IS NOT NULL;
CREATE INDEX customers_tags ON customers USING gin (tag_keys) WHERE tag_keys IS NOT NULL;
CREATE INDEX customers_subscribed ON customers (id) WHERE consent_at IS NOT NULL;
CREATE INDEX customers_with_account ON customers (id) WHERE account_id IS NOT NULL;
CREATE INDEX customers_by_orders ON customers (order_count) WHERE order_count > 0;

CREATE TABLE customer_users (
    user_id     uuid PRIMARY KEY,
    customer_id uuid NOT NULL REFERENCES customers ON DELETE CASCADE,
    username    text,
    name        text
);
COMMENT ON COLUMN customer_users.username IS 'null for a guest';
COMMENT ON COLUMN customer_users.name IS 'from the first order that has an address';
CREATE INDEX customer_users_customer ON customer_users (customer_id);

CREATE TABLE customer_changes (
    id      bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    user_id uuid   NOT NULL
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);
COMMENT ON TABLE customer_changes IS 'users whose customer record is out of date; only appended to, so no checkout waits for it';

CREATE TABLE user_feed (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    cursor    text    NOT NULL
);
COMMENT ON TABLE user_feed IS 'how far the change feed of users has been read';

-- Triggers, so that changes by the previous release count too. Those of a checkout run once per batch.
CREATE FUNCTION queue_buyers() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    IF TG_LEVEL = 'STATEMENT' AND TG_TABLE_NAME = 'orders' THEN
        INSERT INTO customer_changes (user_id) SELECT user_id FROM added;
    ELSIF TG_LEVEL = 'STATEMENT' THEN
        INSERT INTO customer_changes (user_id) SELECT user_id FROM orders WHERE id = ANY (ARRAY(SELECT order_id FROM added));
    ELSIF TG_TABLE_NAME = 'orders' THEN
        INSERT INTO customer_changes (user_id) VALUES (OLD.user_id);
    ELSE
        INSERT INTO customer_changes (user_id) SELECT user_id FROM orders WHERE id = NEW.order_id;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER orders_queue_buyers AFTER INSERT ON orders REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION queue_buyers();
CREATE TRIGGER sales_queue_buyers AFTER INSERT ON sales REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION queue_buyers();
CREATE TRIGGER cancellations_queue_buyers AFTER UPDATE OF status ON orders
    FOR EACH ROW WHEN (NEW.status = 'CANCELLING') EXECUTE FUNCTION queue_buyers();
CREATE TRIGGER changes_queue_buyers AFTER DELETE OR UPDATE OF shipping_address ON orders
    FOR EACH ROW EXECUTE FUNCTION queue_buyers();
CREATE TRIGGER refunds_queue_buyers AFTER INSERT OR UPDATE OF status ON order_refunds
    FOR EACH ROW EXECUTE FUNCTION queue_buyers();
