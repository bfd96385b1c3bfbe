-- Translations of products, categories and options.
CREATE FUNCTION search_configuration(language text) RETURNS regconfig IMMUTABLE PARALLEL SAFE LANGUAGE sql
RETURN CASE language
    WHEN 'da' THEN 'danish'::regconfig WHEN 'de' THEN 'german' WHEN 'en' THEN 'english' WHEN 'es' THEN 'spanish'
    WHEN 'fi' THEN 'finnish' WHEN 'fr' THEN 'french' WHEN 'hu' THEN 'hungarian' WHEN 'it' THEN 'italian'
    WHEN 'nb' THEN 'norwegian' WHEN 'nl' THEN 'dutch' WHEN 'pt' THEN 'portuguese' WHEN 'ro' THEN 'romanian'
    WHEN 'sv' THEN 'swedish' WHEN 'tr' THEN 'turkish' ELSE 'simple' END;

CREATE FUNCTION translation_vector(language text, text text, weight "char") RETURNS tsvector IMMUTABLE PARALLEL SAFE LANGUAGE sql
RETURN setweight(coalesce(to_tsvector(search_configuration(language), search_text(text))
    || to_tsvector('simple'::regconfig, search_text(text)) || to_tsvector('english'::regconfig, search_text(text)), ''), weight);
COMMENT ON FUNCTION translation_vector IS 'The stems of the language, and the words as a query for products.search has them';

CREATE FUNCTION translation_query(language text, text text) RETURNS tsquery IMMUTABLE PARALLEL SAFE LANGUAGE sql
RETURN websearch_to_tsquery(search_configuration(language), search_text(text));

CREATE TABLE translations (
    language  text     NOT NULL,
    id        text     COLLATE "C" NOT NULL,
    texts     jsonb    NOT NULL,
    object_id uuid     GENERATED ALWAYS AS (CASE WHEN strpos(id, ':') = 0 THEN id::uuid END) STORED,
    name      text     GENERATED ALWAYS AS (texts #>> '{name,text}') STORED,
    search    tsvector GENERATED ALWAYS AS (translation_vector(language, texts #>> '{name,text}', 'A')
        || translation_vector(language, left(coalesce(texts #>> '{description,plain}', texts #>> '{description,text}'), 20000), 'B')) STORED,
    PRIMARY KEY (language, id)
);
COMMENT ON COLUMN translations.texts IS 'By field: {"text": …, "fingerprint": that of the original, "html": …, "plain": …}';
COMMENT ON COLUMN translations.object_id IS 'The product group or category; null for an option';
CREATE UNIQUE INDEX translations_by_object ON translations (object_id, language) INCLUDE (name) WHERE object_id IS NOT NULL;
CREATE INDEX translations_search ON translations USING gin (search);

-- Triggers, because older processes also delete groups and categories.
CREATE FUNCTION delete_translations() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    DELETE FROM translations WHERE object_id = OLD.id;
    RETURN NULL;
END $$;
CREATE TRIGGER product_groups_lose_translations AFTER UPDATE OF deleted_at ON product_groups
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION delete_translations();
CREATE TRIGGER categories_lose_translations AFTER UPDATE OF deleted_at ON categories
    FOR EACH ROW WHEN (NEW.deleted_at IS NOT NULL) EXECUTE FUNCTION delete_translations();
