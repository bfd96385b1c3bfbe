-- PayPal, and Stripe's methods other than cards.

ALTER TABLE stripe_sessions ADD COLUMN all_methods boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN stripe_sessions.all_methods IS 'Stored before the request, so that a retry sends the same value';

-- No foreign key: like stripe_intents, it is written outside the transactions that write payments.
CREATE TABLE paypal_orders (
    payment_id uuid        PRIMARY KEY,
    state      text        NOT NULL CHECK (state IN ('open', 'capturing', 'voided', 'declined', 'unavailable')),
    reference  text,
    url        text,
    client_id  text,
    live       boolean,
    capture_id text        UNIQUE,
    created_at timestamptz NOT NULL DEFAULT now(),
    CHECK (num_nulls(reference, url, client_id, live) = 0 OR (reference IS NULL AND state IN ('voided', 'unavailable'))),
    CHECK (capture_id IS NULL OR state = 'capturing')
);
COMMENT ON TABLE paypal_orders IS 'The only PayPal order of each payment that may be captured';
COMMENT ON COLUMN paypal_orders.state IS 'capturing: a capture may have been sent, so only PayPal can decide the result';
COMMENT ON COLUMN paypal_orders.reference IS 'The id of the PayPal order; null if the payment ended before it had one';
COMMENT ON COLUMN paypal_orders.client_id IS 'The app that created the order; that of another account cannot find it';
