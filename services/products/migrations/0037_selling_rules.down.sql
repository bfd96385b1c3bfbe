DROP TABLE product_costs;
UPDATE products SET is_draft = true WHERE is_unlisted;
ALTER TABLE products DROP COLUMN is_unlisted;
ALTER TABLE product_groups DROP COLUMN related_ids;
