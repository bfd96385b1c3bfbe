-- Order numbers, and search by number or recipient. The indexes are on a table of their own, which checkout writes once:
-- a row of orders is rewritten, with all its index entries, at every step of the saga.

-- The same folding as in the catalogue's search, whose schema this service cannot use.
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
COMMENT ON FUNCTION fold_text IS 'Lower case without accents, whatever the server''s locale';

-- The length limit keeps every word within the size of an index entry.
CREATE FUNCTION name_words(name text) RETURNS text[] IMMUTABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN array_remove(regexp_split_to_array(
        regexp_replace(left(fold_text(name), 400), '[\u3041-\u30FF\u3400-\u9FFF\uAC00-\uD7A3]', ' \& ', 'g'),
        '[\u0001-\u002F\u003A-\u0040\u005B-\u0060\u007B-\u00BF\u02BC\u2000-\u206F\u3000-\u3003]+'), '');
COMMENT ON FUNCTION name_words IS 'Folded and split at spaces and punctuation; each Chinese, Japanese or Korean character is a word';

CREATE FUNCTION name_query(name text) RETURNS tsquery IMMUTABLE STRICT PARALLEL SAFE LANGUAGE plpgsql
    SET search_path FROM CURRENT AS $$
BEGIN
    RETURN (SELECT string_agg(quote_literal(word) || ':*', ' & ') FROM unnest(name_words(name)) AS word)::tsquery;
END $$;
COMMENT ON FUNCTION name_query IS 'Matches names that have a word starting with each of these words; null if there are none';

CREATE SEQUENCE order_numbers START 100001;

CREATE TABLE order_keys (
    order_id  uuid PRIMARY KEY REFERENCES orders ON DELETE CASCADE,
    number    text NOT NULL UNIQUE DEFAULT 'P-' || nextval('order_numbers'),
    recipient tsvector
);
COMMENT ON TABLE order_keys IS 'What people find an order by. Written only by triggers on orders';
COMMENT ON COLUMN order_keys.recipient IS 'name_words of the name in the shipping address; null once that is erased';
CREATE INDEX order_keys_short_number ON order_keys (right(order_id::text, 8));
CREATE INDEX order_keys_recipient ON order_keys USING gin (recipient) WITH (gin_pending_list_limit = 256);

-- Triggers, so that the previous release and manual erasure keep the table right, too.
CREATE FUNCTION add_order_keys() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    INSERT INTO order_keys (order_id, recipient)
        SELECT id, array_to_tsvector(name_words(shipping_address ->> 'full_name')) FROM placed;
    RETURN NULL;
END $$;
CREATE TRIGGER orders_get_keys AFTER INSERT ON orders REFERENCING NEW TABLE AS placed
    FOR EACH STATEMENT EXECUTE FUNCTION add_order_keys();

CREATE FUNCTION update_recipient() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
DECLARE
    words tsvector := array_to_tsvector(name_words(NEW.shipping_address ->> 'full_name'));
BEGIN
    UPDATE order_keys SET recipient = words WHERE order_id = NEW.id;
    IF NOT FOUND THEN
        -- The next migration is still copying names, and must not keep the old one.
        INSERT INTO order_keys (order_id, recipient) VALUES (NEW.id, words)
            ON CONFLICT (order_id) DO UPDATE SET recipient = words;
    END IF;
    RETURN NULL;
END $$;
CREATE TRIGGER orders_update_recipient AFTER UPDATE OF shipping_address ON orders
    FOR EACH ROW EXECUTE FUNCTION update_recipient();
