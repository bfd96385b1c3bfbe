DROP FUNCTION is_category_shown;
CREATE OR REPLACE FUNCTION hash_fields(metadata jsonb) RETURNS bigint[] STABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN (SELECT array_agg(('x' || left(encode(digest, 'hex'), 16))::bit(64)::bigint)
        FROM jsonb_to_recordset(metadata) AS entry (key text, value text),
            sha256(convert_to(key, 'UTF8') || decode('00', 'hex') || convert_to(value, 'UTF8')) AS digest);
DROP TABLE imported_sales, imported_price_lists;
