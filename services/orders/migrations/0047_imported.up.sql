-- Customers and read-only orders from the shop's previous software (ADR 64).
CREATE TABLE imported_buyers (
    user_id    uuid    PRIMARY KEY,
    is_erased  boolean NOT NULL,
    -- Null for a buyer who is known only from orders.
    account    text,
    record     jsonb,
    consent_at timestamptz,
    created_by uuid,
    changed_by uuid
);
COMMENT ON COLUMN imported_buyers.user_id IS 'for a buyer without an email address, a hash of their details, which is no user''s id';
COMMENT ON COLUMN imported_buyers.account IS 'the source, and the customer''s id there';
COMMENT ON COLUMN imported_buyers.record IS 'as last imported, to tell the source''s changes from those in Prost';
CREATE INDEX imported_buyers_account ON imported_buyers (account) WHERE account IS NOT NULL;

CREATE TABLE imported_orders (
    id          uuid          PRIMARY KEY, -- UUIDv7 of placed_at
    key         text          NOT NULL UNIQUE,
    source      text          NOT NULL,
    placed_at   timestamptz   NOT NULL,
    user_id     uuid,
    account     text,
    is_sold     boolean       NOT NULL,
    currency    char(3)       NOT NULL,
    total       numeric(19,4) NOT NULL,
    refunded    numeric(19,4) NOT NULL,
    record      jsonb         NOT NULL,
    erased      text          CHECK (erased IN ('addresses', 'buyer')),
    number_key  text          NOT NULL GENERATED ALWAYS AS (ltrim(fold_text(record ->> 'number'), '#')) STORED,
    words       tsvector      NOT NULL GENERATED ALWAYS AS (array_to_tsvector(name_words((record ->> 'number')
                                  || ' ' || regexp_replace(record ->> 'number', '[^0-9]+', ' ', 'g')
                                  || ' ' || coalesce(record #>> '{billing_address,full_name}', '')
                                  || ' ' || coalesce(record #>> '{shipping_address,full_name}', '')))) STORED,
    imported_at timestamptz   NOT NULL DEFAULT now(),
    created_by  uuid          NOT NULL,
    changed_by  uuid          NOT NULL
);
COMMENT ON COLUMN imported_orders.created_by IS 'an import''s id, like changed_by, so that a repeated batch has the same outcomes';
CREATE INDEX imported_orders_user ON imported_orders (user_id, placed_at) WHERE user_id IS NOT NULL;
CREATE INDEX imported_orders_account ON imported_orders (account) WHERE account IS NOT NULL;
CREATE INDEX imported_orders_number ON imported_orders (number_key);
CREATE INDEX imported_orders_words ON imported_orders USING gin (words);

CREATE TABLE imported_totals (
    user_id  uuid,
    currency char(3),
    orders   integer       NOT NULL,
    sold     integer       NOT NULL,
    net      numeric(19,4) NOT NULL,
    PRIMARY KEY (user_id, currency)
) WITH (fillfactor = 80);
COMMENT ON TABLE imported_totals IS 'running sums, because summing a frequent buyer anew in each batch takes quadratic time';

-- The argument is the sign with which the rows count.
CREATE FUNCTION sum_imported() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    sign integer := TG_ARGV[0];
BEGIN
    INSERT INTO imported_totals AS t
    SELECT user_id, currency, sign * count(*), sign * count(*) FILTER (WHERE is_sold),
           sign * coalesce(sum(total - refunded) FILTER (WHERE is_sold), 0)
    FROM changed WHERE user_id IS NOT NULL GROUP BY 1, 2 ORDER BY 1, 2
    ON CONFLICT (user_id, currency) DO UPDATE
    SET orders = t.orders + excluded.orders, sold = t.sold + excluded.sold, net = t.net + excluded.net;
    RETURN NULL;
END $$;
CREATE TRIGGER sum_inserted AFTER INSERT ON imported_orders REFERENCING NEW TABLE AS changed EXECUTE FUNCTION sum_imported('1');
CREATE TRIGGER sum_updated AFTER UPDATE ON imported_orders REFERENCING NEW TABLE AS changed EXECUTE FUNCTION sum_imported('1');
CREATE TRIGGER sum_replaced AFTER UPDATE ON imported_orders REFERENCING OLD TABLE AS changed EXECUTE FUNCTION sum_imported('-1');
CREATE TRIGGER sum_deleted AFTER DELETE ON imported_orders REFERENCING OLD TABLE AS changed EXECUTE FUNCTION sum_imported('-1');

CREATE FUNCTION without_erased(record jsonb, erased text) RETURNS jsonb IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN CASE erased WHEN 'addresses' THEN record - '{shipping_address,billing_address,phone,note}'::text[]
        WHEN 'buyer' THEN record - '{shipping_address,billing_address,phone,note,email,customer_source_id}'::text[]
        ELSE record END;

-- A user leaves their record when they are closed or erased. As a trigger, this also covers a restore and the previous release.
CREATE FUNCTION erase_imported() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    UPDATE imported_buyers SET is_erased = true, record = NULL, consent_at = NULL WHERE user_id = OLD.user_id;
    IF FOUND THEN
        UPDATE imported_orders SET erased = 'buyer', record = without_erased(record, 'buyer'), user_id = NULL, account = NULL
        WHERE user_id = OLD.user_id;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER customer_users_erase_imported AFTER DELETE ON customer_users FOR EACH ROW EXECUTE FUNCTION erase_imported();
COMMENT ON COLUMN customers.email IS 'for an imported customer without an address, a placeholder without @';
