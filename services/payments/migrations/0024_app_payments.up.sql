-- No foreign keys: it is written outside the transactions that write payments, and a restore keeps the present apps.
CREATE TABLE app_payments (
    payment_id uuid        PRIMARY KEY,
    app_id     uuid        NOT NULL,
    test       boolean     NOT NULL,
    reference  text,
    url        text,
    ended      boolean     NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now(),
    CHECK (url IS NULL OR reference IS NOT NULL)
);
COMMENT ON TABLE app_payments IS 'The only page of each app payment that a shopper may see; written before the first call';
COMMENT ON COLUMN app_payments.reference IS 'From the first valid reply; null while nobody can have seen a page';
COMMENT ON COLUMN app_payments.ended IS 'The page holds no money, and takes none any more';

CREATE FUNCTION app_name(method text) RETURNS text LANGUAGE sql STABLE SET search_path FROM CURRENT AS $$
    SELECT name FROM apps WHERE id = substring(method FROM '^app_([0-9a-f]{32})$')::uuid
$$;
COMMENT ON FUNCTION app_name IS 'The name of the app behind a payment method or provider; null for any other';
