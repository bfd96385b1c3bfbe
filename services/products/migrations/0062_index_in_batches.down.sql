DROP FUNCTION index_new_variants CASCADE;
CREATE OR REPLACE TRIGGER products_are_indexed AFTER INSERT OR DELETE ON products FOR EACH ROW EXECUTE FUNCTION index_changed_variant();
CREATE OR REPLACE FUNCTION index_variant(variant uuid) RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
DECLARE
    p record;
    own tsvector;
BEGIN
    DELETE FROM search_documents WHERE product_id = variant;
    SELECT group_id, name, category_name, brand, tags, sku, barcode, search,
        (SELECT string_agg(option ->> 'value', ' / ') FROM jsonb_array_elements(options) AS option) AS options
    INTO p FROM products WHERE id = variant AND num_nulls(deleted_at) = 1;
    IF NOT FOUND THEN
        RETURN;
    END IF;
    own := label_vector(replace(p.name, coalesce(' - ' || p.options, ''), ''), 'A') || label_vector(p.category_name, 'B')
        || label_vector(concat_ws(' ', p.options, p.brand), 'C')
        || label_vector(concat_ws(' ', array_to_string(p.tags, ' '), p.barcode, p.sku), 'D');
    PERFORM add_to_vocabulary(own);
    IF strpos(p.sku, ' ') = 0 THEN
        own := own || to_tsvector('simple', replace(search_tokens(p.sku), ' ', ''));
    END IF;
    INSERT INTO search_documents
    SELECT variant, language, array_agg(language) OVER (), labels, ts_delete(labels, '0x0') || setweight(search, 'A')
    FROM (SELECT '' AS language, own AS labels, p.search
        UNION ALL SELECT language, label_vector(name, 'A') || own, search || p.search FROM translations WHERE object_id = p.group_id) texts
    ON CONFLICT (product_id, language) DO UPDATE SET translated = excluded.translated, labels = excluded.labels, words = excluded.words
    -- The backfill takes no locks, so an edit at the same time must win.
    WHERE pg_trigger_depth() > 0;
END $$;
DROP FUNCTION index_variants;
