-- New variants are indexed once per statement, so that those of an import share their product's labels and one lookup of new words.
CREATE FUNCTION index_variants(variants uuid[]) RETURNS void LANGUAGE plpgsql
SET search_path FROM CURRENT SET enable_seqscan = off SET plan_cache_mode = force_generic_plan AS $$
BEGIN
    DELETE FROM search_documents WHERE product_id = ANY(variants);
    WITH shared AS MATERIALIZED (
        SELECT array_agg(id) AS ids, array_agg(choices) AS choices, label_vector(title, 'A') || label_vector(category_name, 'B') AS labels
        FROM products,
            LATERAL (SELECT string_agg(option ->> 'value', ' / ') AS choices FROM jsonb_array_elements(options) AS option) o,
            replace(name, coalesce(' - ' || choices, ''), '') AS title
        WHERE id = ANY(variants) AND num_nulls(deleted_at) = 1 GROUP BY title, category_name),
    labelled AS MATERIALIZED (
        SELECT v.id, group_id, search, labels || label_vector(concat_ws(' ', v.choices, brand), 'C')
                || label_vector(concat_ws(' ', array_to_string(tags, ' '), barcode, sku), 'D') AS labels,
            CASE WHEN strpos(sku, ' ') = 0 THEN to_tsvector('simple', replace(search_tokens(sku), ' ', '')) ELSE '' END AS code
        FROM shared, unnest(ids, shared.choices) v (id, choices), LATERAL (SELECT * FROM products WHERE id = v.id OFFSET 0) p),
    written AS (
        INSERT INTO search_documents
        SELECT p.id, d.* FROM labelled p, LATERAL (
            SELECT language, array_agg(language) OVER (), labels, ts_delete(labels, '0x0') || setweight(search, 'A')
            FROM (SELECT '' AS language, p.labels || code AS labels, p.search
                UNION ALL SELECT language, label_vector(name, 'A') || (p.labels || code), search || p.search
                FROM translations WHERE object_id = p.group_id) texts) d
        ON CONFLICT (product_id, language) DO UPDATE SET translated = excluded.translated, labels = excluded.labels, words = excluded.words
        -- The backfill takes no locks, so an edit at the same time must win.
        WHERE pg_trigger_depth() > 0)
    -- As add_to_vocabulary, whose tsvector could not hold the words of a whole batch.
    INSERT INTO search_vocabulary (word, letters)
    SELECT token, letters_of(token) FROM (SELECT DISTINCT unnest(tsvector_to_array(labels)) AS token FROM labelled OFFSET 0) used
    WHERE length(token) BETWEEN 3 AND 40 AND token !~ '[0-9]' AND NOT EXISTS (SELECT FROM search_vocabulary WHERE word = token OFFSET 0);
END $$;

CREATE OR REPLACE FUNCTION index_variant(variant uuid) RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM index_variants(ARRAY[variant]);
END $$;

CREATE FUNCTION index_new_variants() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM index_variants(array_agg(id)) FROM added HAVING count(*) > 0;
    RETURN NULL;
END $$;
CREATE OR REPLACE TRIGGER products_are_indexed AFTER DELETE ON products FOR EACH ROW EXECUTE FUNCTION index_changed_variant();
CREATE TRIGGER new_products_are_indexed AFTER INSERT ON products REFERENCING NEW TABLE AS added
    FOR EACH STATEMENT EXECUTE FUNCTION index_new_variants();
