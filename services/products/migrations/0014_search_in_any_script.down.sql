DO $$
DECLARE
    home text;
BEGIN
    SELECT n.nspname INTO home FROM pg_extension e JOIN pg_namespace n ON n.oid = e.extnamespace
    WHERE e.extname = 'pg_trgm';
    IF home IS NULL THEN
        RETURN;
    END IF;
    DROP INDEX IF EXISTS products_parts;
    EXECUTE format('CREATE INDEX products_parts ON products USING gin (name %1$I.gin_trgm_ops, sku %1$I.gin_trgm_ops)', home);
    EXECUTE format($definition$
        CREATE OR REPLACE FUNCTION similar_products(words text[]) RETURNS TABLE (id uuid, similarity real)
        LANGUAGE sql STABLE STRICT ROWS 50 SET pg_trgm.word_similarity_threshold = 0.3
        AS $body$
            SELECT p.id, likeness.least
            FROM %1$I.products p
            CROSS JOIN LATERAL (
                SELECT min(%2$I.word_similarity(word, p.name)) AS least FROM unnest(words) AS word) likeness
            WHERE p.deleted_at IS NULL AND words[1] OPERATOR(%2$I.<%%) p.name AND likeness.least >= 0.3
            ORDER BY likeness.least DESC, p.id LIMIT 1000
        $body$ $definition$, current_schema(), home);
END $$;

DROP INDEX products_by_name, products_by_category;
CREATE INDEX products_by_name ON products (name, id) WHERE deleted_at IS NULL;
CREATE INDEX products_by_category ON products (category_id, name, id);

CREATE OR REPLACE FUNCTION search_words(name text, sku text, category_name text, description text) RETURNS tsvector
    IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN setweight(to_tsvector('english'::regconfig, name), 'A')
        || setweight(to_tsvector('simple'::regconfig, sku), 'A')
        || setweight(to_tsvector('english'::regconfig, coalesce(category_name, '')), 'A')
        || setweight(to_tsvector('english'::regconfig, coalesce(description, '')), 'B')
        || setweight(to_tsvector('english'::regconfig, without_accents(name)), 'A')
        || setweight(to_tsvector('english'::regconfig, without_accents(coalesce(category_name, ''))), 'A')
        || setweight(to_tsvector('english'::regconfig, without_accents(coalesce(description, ''))), 'B');
DROP FUNCTION search_vector, search_text, fold_text;
