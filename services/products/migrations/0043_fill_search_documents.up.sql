-- online: batches of products by id
SELECT index_variant(id), (SELECT count(add_to_vocabulary(label_vector(t.name, 'A'))) FROM translations t WHERE object_id = group_id)
FROM products;
SELECT add_to_vocabulary(label_vector(name, 'A')) FROM translations WHERE object_id IS NULL OR object_id IN (SELECT id FROM categories);
ANALYZE search_documents, search_vocabulary;
