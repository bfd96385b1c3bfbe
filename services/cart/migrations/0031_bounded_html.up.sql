-- Up to 0.3.0, a short text could be stored as HTML of any size. Queries read through these functions, so that HTML
-- over 1 MB stays in the database.

CREATE FUNCTION bounded_sections(sections jsonb) RETURNS jsonb LANGUAGE sql IMMUTABLE STRICT AS $$
    SELECT coalesce(jsonb_agg(
        CASE WHEN octet_length(section ->> 'html') > 1000000 THEN section || '{"html": ""}' ELSE section END ORDER BY place), '[]')
    FROM jsonb_array_elements(sections) WITH ORDINALITY AS listed (section, place)
$$;

-- A page may be a legal text, so it keeps its words.
CREATE FUNCTION bounded_html(html text, plain_text text) RETURNS text LANGUAGE sql IMMUTABLE AS $$
    SELECT CASE WHEN octet_length(html) <= 1000000 THEN html
        ELSE '<p>' || replace(replace(replace(plain_text, '&', '&amp;'), '<', '&lt;'), chr(10), '<br>') || '</p>' END
$$;
