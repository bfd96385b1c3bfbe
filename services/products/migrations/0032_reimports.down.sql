DROP FUNCTION published_product_path;
DROP TABLE import_baselines, imported_categories, imported_redirects, waiting_stock, old_urls;
ALTER TABLE redirects DROP COLUMN is_imported;
