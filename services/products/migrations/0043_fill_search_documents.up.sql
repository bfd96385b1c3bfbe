-- online: batches of products by id
SELECT index_variant(p.id), (
    SELECT count(add_to_vocabulary(label_vector(t.name, 'A'))) FROM translations t
    WHERE t.language = ANY ('{de,en,es,fr,it,nl}') AND t.id = ANY (ARRAY[p.group_id::text, p.category_id::text] || ARRAY(
        SELECT 'option:' || tag FROM unnest(p.tags) AS tag
        UNION SELECT 'option:' || (option ->> 'value') FROM jsonb_array_elements(p.options) AS option)))
FROM products p;
ANALYZE search_documents, search_vocabulary;
