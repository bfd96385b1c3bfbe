-- The search index (ADR 21). It has tables of its own, because changing products.search would rewrite products.
CREATE TABLE search_documents (
    product_id uuid     NOT NULL,
    language   text     NOT NULL,
    translated text[]   NOT NULL,
    labels     tsvector NOT NULL,
    words      tsvector NOT NULL,
    PRIMARY KEY (product_id, language)
);
COMMENT ON TABLE search_documents IS 'The words of each variant: as stored, with an empty language, and with each translation';
COMMENT ON COLUMN search_documents.translated IS 'The languages in which the variant has a row';
COMMENT ON COLUMN search_documents.labels IS 'For ranking. A: name, B: category, C: options and brand, D: tags, SKU and barcode';
COMMENT ON COLUMN search_documents.words IS 'For matching: the labels, and descriptions and word stems with weight A';
CREATE INDEX search_documents_by_word ON search_documents USING gin (words) WITH (gin_pending_list_limit = 256);

-- Not unique: two writers of the same new words would wait for each other, and could deadlock.
CREATE TABLE search_vocabulary (
    id      uuid    NOT NULL PRIMARY KEY DEFAULT gen_random_uuid(),
    word    text    COLLATE "C" NOT NULL,
    letters bit(32) NOT NULL
);
COMMENT ON TABLE search_vocabulary IS 'Words that labels have had, in which a search looks for compounds and corrections';
CREATE INDEX search_vocabulary_by_word ON search_vocabulary (word);

CREATE TABLE missed_searches (
    text             text        NOT NULL PRIMARY KEY,
    count            integer     NOT NULL,
    last_searched_at timestamptz NOT NULL DEFAULT now()
);
COMMENT ON TABLE missed_searches IS 'Up to 1,000 search texts that found no product';

CREATE FUNCTION search_tokens(text text) RETURNS text IMMUTABLE STRICT LANGUAGE sql
    RETURN btrim(regexp_replace(regexp_replace(regexp_replace(search_text(text), '[''\u2019](?=s\M)', '', 'g'), '[0-9]+', ' \& ', 'g'),
        '[\u0001-/:-`{-\u00BF\u00D7\u00F7\u2000-\u2BFF\u3000-\u3004\u3008-\u3020\u30FB\uFE00-\uFE0F\U0001F000-\U0001FAFF]+', ' ', 'g'));
COMMENT ON FUNCTION search_tokens IS 'Folded runs of letters or of digits, separated by spaces';

CREATE FUNCTION label_vector(text text, weight "char") RETURNS tsvector IMMUTABLE LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    tokens text := concat('0x0 ', search_tokens(text), ' 0x0');
    word text;
BEGIN
    FOREACH word IN ARRAY string_to_array(coalesce(text, ''), ' ') LOOP
        CONTINUE WHEN word !~ '[^0-9][-''\u2019][^0-9]';
        tokens := tokens || ' ' || replace(search_tokens(word), ' ', '');
    END LOOP;
    RETURN setweight(to_tsvector('simple', tokens), weight);
END $$;
COMMENT ON FUNCTION label_vector IS 'The tokens between two markers, 0x0, and then hyphenated words as one word';

CREATE FUNCTION letters_of(word text) RETURNS bit(32) IMMUTABLE STRICT LANGUAGE sql
    RETURN (SELECT bit_or(1 << ascii(letter) % 32)::bit(32) FROM string_to_table(word, NULL) AS letter);
COMMENT ON FUNCTION letters_of IS 'A bit for each letter. A typo changes at most two';

CREATE FUNCTION stems_of(word text, languages text[]) RETURNS text[] IMMUTABLE STRICT LANGUAGE sql
    RETURN ARRAY(SELECT array_to_string(tsvector_to_array(to_tsvector(search_configuration(language), word)), '')
        FROM unnest(languages) AS language);
COMMENT ON FUNCTION stems_of IS 'The stem in each language; empty for a stop word';

-- These functions run first on empty tables, and would keep plans that scan them.
CREATE FUNCTION add_to_vocabulary(labels tsvector) RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
BEGIN
    INSERT INTO search_vocabulary (word, letters) SELECT token, letters_of(token) FROM unnest(tsvector_to_array(labels)) AS token
    WHERE length(token) BETWEEN 3 AND 40 AND token !~ '[0-9]' AND NOT EXISTS (SELECT FROM search_vocabulary WHERE word = token OFFSET 0);
END $$;

CREATE FUNCTION index_variant(variant uuid) RETURNS void LANGUAGE plpgsql SET search_path FROM CURRENT SET enable_seqscan = off AS $$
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

-- Triggers, because older processes also write products and translations.
CREATE FUNCTION index_changed_variant() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM index_variant(coalesce(NEW.id, OLD.id));
    RETURN NULL;
END $$;
CREATE TRIGGER products_are_indexed AFTER INSERT OR DELETE ON products FOR EACH ROW EXECUTE FUNCTION index_changed_variant();
CREATE TRIGGER products_are_reindexed
    AFTER UPDATE OF name, description, category_name, brand, tags, sku, barcode, options, group_id, deleted_at ON products FOR EACH ROW
    WHEN ((OLD.search, OLD.name, OLD.category_name, OLD.brand, OLD.tags, OLD.options, OLD.group_id, OLD.deleted_at)
        IS DISTINCT FROM (NEW.search, NEW.name, NEW.category_name, NEW.brand, NEW.tags, NEW.options, NEW.group_id, NEW.deleted_at))
    EXECUTE FUNCTION index_changed_variant();

CREATE FUNCTION index_translation() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    PERFORM add_to_vocabulary(label_vector(NEW.name, 'A'));
    -- Edits of the variants take this lock too.
    PERFORM FROM product_groups WHERE id = coalesce(NEW.object_id, OLD.object_id) FOR NO KEY UPDATE;
    PERFORM index_variant(id) FROM products WHERE group_id = coalesce(NEW.object_id, OLD.object_id);
    RETURN NULL;
END $$;
CREATE TRIGGER translations_are_indexed AFTER INSERT OR UPDATE OR DELETE ON translations FOR EACH ROW EXECUTE FUNCTION index_translation();
