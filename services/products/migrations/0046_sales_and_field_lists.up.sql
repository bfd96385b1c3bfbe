-- Imported sales, lists in custom fields, and categories that shoppers do not see.
CREATE TABLE imported_price_lists (
    period  jsonb NOT NULL PRIMARY KEY,
    list_id uuid  NOT NULL
);
COMMENT ON TABLE imported_price_lists IS 'The list that imports created for the sales of a currency, start and end. Staff may have deleted it';

CREATE TABLE imported_sales (
    product_id uuid          NOT NULL PRIMARY KEY,
    period     jsonb         NOT NULL,
    amount     numeric(19,4) NOT NULL
);
COMMENT ON TABLE imported_sales IS 'The dated sale with which a variant was last imported';

-- A value such as "Red; Blue" also matches a filter for one of its items.
CREATE OR REPLACE FUNCTION hash_fields(metadata jsonb) RETURNS bigint[] STABLE STRICT PARALLEL SAFE LANGUAGE sql
    RETURN (SELECT array_agg(('x' || left(encode(digest, 'hex'), 16))::bit(64)::bigint)
        FROM jsonb_to_recordset(metadata) AS entry (key text, value text),
            unnest(CASE WHEN strpos(value, '; ') > 0 THEN value || string_to_array(value, '; ') ELSE ARRAY[value] END) AS item,
            sha256(convert_to(key, 'UTF8') || decode('00', 'hex') || convert_to(item, 'UTF8')) AS digest);

-- The planner would expect a scan of all products to find a match early.
CREATE FUNCTION is_category_shown(category uuid) RETURNS boolean STABLE PARALLEL SAFE LANGUAGE plpgsql
    SET search_path FROM CURRENT SET enable_seqscan = off SET plan_cache_mode = force_generic_plan AS $$
DECLARE
    family uuid[] := with_subcategories(ARRAY[category]);
BEGIN
    RETURN EXISTS (SELECT FROM products
            WHERE category_id = ANY(family) AND deleted_at IS NULL AND NOT is_draft AND NOT is_unlisted)
        OR EXISTS (SELECT FROM products WHERE other_category_ids && family AND other_category_ids <> '{}'
            AND num_nulls(deleted_at) = 1 AND NOT is_draft AND NOT is_unlisted)
        OR EXISTS (SELECT FROM categories WHERE id = ANY(family) AND rules IS NOT NULL AND deleted_at IS NULL)
        OR NOT (EXISTS (SELECT FROM products WHERE category_id = ANY(family) AND deleted_at IS NULL)
            OR EXISTS (SELECT FROM products
                WHERE other_category_ids && family AND other_category_ids <> '{}' AND num_nulls(deleted_at) = 1));
END $$;
COMMENT ON FUNCTION is_category_shown IS 'False if the category and its subcategories have products, but only drafts and unlisted ones, and no rules';
