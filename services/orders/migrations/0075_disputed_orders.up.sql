CREATE TABLE disputed_orders (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    revision  uuid    NOT NULL,
    order_ids uuid[]  NOT NULL
);
COMMENT ON TABLE disputed_orders IS 'the payments service''s last list of orders with an undecided or lost dispute; without a row, they are unknown';
