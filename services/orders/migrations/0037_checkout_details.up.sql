ALTER TABLE orders ADD COLUMN customer_note text, ADD COLUMN newsletter_consent_at timestamptz, ADD COLUMN network uuid;
COMMENT ON COLUMN orders.network IS 'Keyed hash of the shopper''s network; null once the payment is decided';

-- A trigger, so that the previous release, a restore and manual erasure remove them, too.
CREATE FUNCTION erase_checkout_details() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.customer_note := NULL;
    NEW.network := NULL;
    RETURN NEW;
END $$;
CREATE TRIGGER orders_erase_checkout_details BEFORE UPDATE OF shipping_address ON orders
    FOR EACH ROW WHEN (NEW.shipping_address IS NULL) EXECUTE FUNCTION erase_checkout_details();

CREATE TABLE declined_payments (
    order_id   uuid        PRIMARY KEY,
    network    uuid        NOT NULL,
    expires_at timestamptz NOT NULL
);
CREATE INDEX declined_payments_of_network ON declined_payments (network, expires_at);
COMMENT ON TABLE declined_payments IS 'Each row counts against its network''s limit until it expires';
