-- Lets a repeated import keep the edits and deletions made in this shop, and old URLs find their targets.

CREATE TABLE import_baselines (
    product_id  uuid  NOT NULL PRIMARY KEY REFERENCES products (id),
    product_key text,
    baseline    jsonb NOT NULL
);
COMMENT ON TABLE import_baselines IS 'The row that a variant was imported from, and fingerprints of the values that imports gave it';
COMMENT ON COLUMN import_baselines.product_key IS 'The WooCommerce id, handle or first SKU that the product has in its file';
CREATE INDEX import_baselines_by_key ON import_baselines (product_key);

CREATE TABLE imported_categories (
    category_id uuid NOT NULL PRIMARY KEY REFERENCES categories (id),
    parent_id   uuid,
    name        text NOT NULL
);
COMMENT ON TABLE imported_categories IS 'The name and parent with which an import created a category';
CREATE INDEX imported_categories_by_name ON imported_categories (name);

ALTER TABLE redirects ADD COLUMN is_imported boolean NOT NULL DEFAULT false;
CREATE TABLE imported_redirects (
    from_path text NOT NULL PRIMARY KEY,
    target    text NOT NULL
);
COMMENT ON TABLE imported_redirects IS 'The last import of each redirect. It outlives a deleted redirect';

CREATE TABLE waiting_stock (
    key           text    NOT NULL PRIMARY KEY,
    handle        text,
    sku           text,
    option_values text[],
    quantity      integer NOT NULL CONSTRAINT waiting_stock_not_negative CHECK (quantity >= 0)
);
COMMENT ON TABLE waiting_stock IS 'Rows of inventory files whose variant has not been imported yet';
CREATE INDEX waiting_stock_by_handle ON waiting_stock (handle);
CREATE INDEX waiting_stock_by_sku ON waiting_stock (sku);

CREATE TABLE old_urls (
    path        text NOT NULL PRIMARY KEY,
    group_id    uuid REFERENCES product_groups (id),
    category_id uuid REFERENCES categories (id),
    CONSTRAINT old_urls_one_target CHECK (num_nonnulls(group_id, category_id) = 1)
);
COMMENT ON TABLE old_urls IS 'The paths of products and categories in the shop that they came from, in the form of redirects.from_path';
CREATE INDEX old_urls_by_group ON old_urls (group_id);
CREATE INDEX old_urls_by_category ON old_urls (category_id);

CREATE FUNCTION published_product_path(product_group uuid) RETURNS text STABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN (SELECT '/products/' || slug FROM product_groups WHERE id = product_group
        AND (SELECT bool_or(deleted_at IS NULL AND NOT is_draft) FROM products WHERE group_id = product_group));
