-- The hold of an order goes with the order. What it sold stays as a sum, so that available + held + sold is still what was received.
CREATE TABLE past_sales (
    product_id uuid   PRIMARY KEY REFERENCES products (id),
    quantity   bigint NOT NULL CHECK (quantity > 0)
);
COMMENT ON TABLE past_sales IS 'Units sold to orders that were deleted since; other sales are inventory_reservations';
