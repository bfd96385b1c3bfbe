-- Discounts, tax rates and shipping limits depend on a product's group, categories, tax class and weight.
ALTER TABLE products ADD COLUMN details jsonb NOT NULL DEFAULT '{}', ADD COLUMN details_version bigint;
COMMENT ON COLUMN products.details_version IS
    'The details are stale unless this equals version: older releases write only version';
CREATE INDEX products_stale_details ON products (product_id) WHERE details_version IS DISTINCT FROM version;
