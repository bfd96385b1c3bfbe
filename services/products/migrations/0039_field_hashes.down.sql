DROP TRIGGER products_hash_fields ON products;
DROP FUNCTION store_field_hashes, hash_fields;
ALTER TABLE products DROP COLUMN field_hashes;
