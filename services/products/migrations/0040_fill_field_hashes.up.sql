-- online: batches of products by id
UPDATE products p SET field_hashes = hash_fields(p.metadata)
WHERE p.id = ANY (ARRAY(SELECT id FROM products WHERE metadata <> '[]' AND field_hashes IS NULL));
