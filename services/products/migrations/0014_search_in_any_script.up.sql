-- Search and sorting that ignore case and accents in any script, whatever the server's locale.

-- lower() follows the locale, and in the C locale knows only ASCII. So letters that normalisation does not reduce to ASCII
-- are mapped explicitly.
CREATE FUNCTION fold_text(text text) RETURNS text IMMUTABLE STRICT PARALLEL SAFE LANGUAGE plpgsql AS $$
BEGIN
    IF octet_length(text) > length(text) THEN
        text := regexp_replace(normalize(translate(text, '™®©℠', '    '), NFKD),
            '[\u0300-\u036F\u0591-\u05BD\u05BF\u05C1\u05C2\u05C7\u064B-\u065F\u0670\u1AB0-\u1AFF\u1DC0-\u1DFF]', '', 'g');
        text := normalize(text, NFC);
    END IF;
    IF octet_length(text) > length(text) THEN
        text := translate(text,
            'ØøŁłĐđÐðĦħŦŧıƏΑΒΓΔΕΖΗΘΙΚΛΜΝΞΟΠΡΣΤΥΦΧΨΩςАБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯЂЄЅІЈЉЊЋЏҐ',
            'oollddddhhttiəαβγδεζηθικλμνξοπρστυφχψωσабвгдежзиклмнопрстуфхцчшщъыьэюяђєѕіјљњћџґ');
        text := replace(replace(replace(replace(replace(replace(replace(replace(text,
            'ß', 'ss'), 'ẞ', 'ss'), 'æ', 'ae'), 'Æ', 'ae'), 'œ', 'oe'), 'Œ', 'oe'), 'þ', 'th'), 'Þ', 'th');
    END IF;
    -- ASCII first: a Turkish locale would turn I into a dotless i.
    RETURN lower(lower(text COLLATE "C") COLLATE "default");
END $$;
COMMENT ON FUNCTION fold_text IS 'Lower case without accents; compared in the C collation it is the order of names';

CREATE FUNCTION search_text(text text) RETURNS text IMMUTABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN regexp_replace(fold_text(text),
        '[\u0E01-\u0E2E\u3041-\u3096\u30A1-\u30FA\u30FC\u3005\u3400-\u9FFF\U00020000-\U0003134F]', ' \& ', 'g');
COMMENT ON FUNCTION search_text IS 'Folded; in scripts that are written without spaces, each character is a word';

CREATE FUNCTION search_vector(text text, weight "char") RETURNS tsvector IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN setweight(CASE
        WHEN text IS NULL THEN ''::tsvector
        WHEN octet_length(text) = length(text) THEN to_tsvector('english'::regconfig, lower(text COLLATE "C"))
        -- Words with accents are also kept as written: older processes search for them that way.
        ELSE to_tsvector('english'::regconfig, search_text(text))
            || to_tsvector('english'::regconfig, regexp_replace(text, '(?<!\S)[!-~]+(?!\S)', '', 'g'))
        END, weight);

CREATE OR REPLACE FUNCTION search_words(name text, sku text, category_name text, description text) RETURNS tsvector
    IMMUTABLE PARALLEL SAFE LANGUAGE sql
    RETURN search_vector(name, 'A')
        || setweight(to_tsvector('simple'::regconfig, sku), 'A')
        || setweight(to_tsvector('simple'::regconfig, regexp_replace(search_text(sku), '[ -/:-@[-`{-~]+', ' ', 'g')), 'B')
        || search_vector(category_name, 'A')
        || search_vector(description, 'B');
-- The stored vectors are rebuilt by the next migration, which rewrites the table anyway.

DROP INDEX products_by_name, products_by_category;
CREATE INDEX products_by_name ON products ((fold_text(name) COLLATE "C"), id) WHERE deleted_at IS NULL;
-- Not partial: it also serves the foreign key.
CREATE INDEX products_by_category ON products (category_id, (fold_text(name) COLLATE "C"), id);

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
    EXECUTE format(
        'CREATE INDEX products_parts ON products USING gin (fold_text(name) %1$I.gin_trgm_ops, sku %1$I.gin_trgm_ops)', home);
    EXECUTE format($definition$
        CREATE OR REPLACE FUNCTION similar_products(words text[]) RETURNS TABLE (id uuid, similarity real)
        LANGUAGE sql STABLE STRICT ROWS 50 SET pg_trgm.word_similarity_threshold = 0.3
        AS $body$
            SELECT p.id, likeness.least
            FROM %1$I.products p
            CROSS JOIN LATERAL (SELECT %1$I.fold_text(p.name) AS name OFFSET 0) folded
            CROSS JOIN LATERAL (
                SELECT min(%2$I.word_similarity(word, folded.name)) AS least
                FROM unnest(ARRAY(SELECT %1$I.fold_text(unnest(words)))) AS word) likeness
            WHERE p.deleted_at IS NULL AND %1$I.fold_text(words[1]) OPERATOR(%2$I.<%%) %1$I.fold_text(p.name)
              AND likeness.least >= 0.3
            ORDER BY likeness.least DESC, p.id LIMIT 1000
        $body$ $definition$, current_schema(), home);
END $$;
