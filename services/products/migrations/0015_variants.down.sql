-- Fails while the shop has data that the older schema cannot hold: backordered units, categories of different
-- parents with one name, or values beyond the older limits. Drafts are deleted, so that they do not go on sale.
UPDATE products SET deleted_at = now() WHERE is_draft AND deleted_at IS NULL;

DROP FUNCTION with_subcategories, lowest_prior_price;
DROP INDEX categories_by_name, categories_name_living;
ALTER TABLE categories DROP COLUMN parent_id;
CREATE UNIQUE INDEX categories_name_living ON categories (lower(name)) WHERE deleted_at IS NULL;

DROP TRIGGER products_record_prices ON products;
DROP TRIGGER products_get_a_group ON products;
DROP TABLE price_history;
ALTER TABLE products
    DROP CONSTRAINT products_description_length,
    DROP CONSTRAINT products_sku_length,
    DROP CONSTRAINT products_images_count,
    DROP CONSTRAINT products_stock_not_negative,
    DROP COLUMN search;
ALTER TABLE products
    DROP COLUMN group_id,
    DROP COLUMN options,
    DROP COLUMN is_draft,
    DROP COLUMN compare_at_price,
    DROP COLUMN stock_policy,
    DROP COLUMN weight_grams,
    DROP COLUMN barcode,
    DROP COLUMN net_content,
    DROP COLUMN brand,
    DROP COLUMN tags,
    DROP COLUMN other_category_ids,
    ADD COLUMN search tsvector GENERATED ALWAYS AS (search_words(name, sku, category_name, description)) STORED,
    ADD CONSTRAINT products_description_length CHECK (char_length(description) <= 5000),
    ADD CONSTRAINT products_sku_length CHECK (char_length(sku) BETWEEN 1 AND 64),
    ADD CONSTRAINT products_images_count CHECK (cardinality(images) <= 8),
    ADD CONSTRAINT products_stock_not_negative CHECK (stock_quantity >= 0);
CREATE INDEX products_search ON products USING gin (search);
DROP FUNCTION record_past_price, give_product_a_group, create_product_group, search_labels, slug_of;
DROP TABLE product_groups;
