ALTER TABLE product_groups ADD COLUMN related_ids uuid[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN product_groups.related_ids IS 'Hand-picked related groups, in order; some may have been deleted since';
ALTER TABLE products ADD COLUMN is_unlisted boolean NOT NULL DEFAULT false;

CREATE TABLE product_costs (
    product_id uuid        NOT NULL CONSTRAINT product_costs_product REFERENCES products (id),
    since      timestamptz NOT NULL DEFAULT clock_timestamp(),
    cost       numeric(19,4) CONSTRAINT product_costs_not_negative CHECK (cost >= 0),
    currency   char(3),
    PRIMARY KEY (product_id, since)
);
COMMENT ON TABLE product_costs IS 'Every cost that a variant has had; null from the time at which it was removed';
