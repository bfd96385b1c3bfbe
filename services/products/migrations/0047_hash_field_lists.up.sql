-- online: batches of products by id
UPDATE products p SET field_hashes = hash_fields(p.metadata)
WHERE p.id = ANY (ARRAY(SELECT id FROM products WHERE strpos(metadata::text, '; ') > 0));
