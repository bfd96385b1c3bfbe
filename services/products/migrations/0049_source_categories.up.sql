-- Categories that follow their source, and old URLs that lead to a list of products.
ALTER TABLE imported_categories ADD COLUMN source text, ADD COLUMN image_url text;
COMMENT ON TABLE imported_categories IS 'The name, parent and image that the last import had for a category which an import created';
COMMENT ON COLUMN imported_categories.source IS 'The site and id that the category has in WooCommerce';

ALTER TABLE old_urls
    ADD COLUMN target text,
    DROP CONSTRAINT old_urls_one_target,
    ADD CONSTRAINT old_urls_one_target CHECK (num_nonnulls(group_id, category_id, target) = 1) NOT VALID;
COMMENT ON COLUMN old_urls.target IS 'A path in this shop, for a tag, a brand or a product that was not imported';
