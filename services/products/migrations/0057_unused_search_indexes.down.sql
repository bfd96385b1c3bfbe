CREATE INDEX products_search ON products USING gin (search);
DO $$
DECLARE
    home regnamespace := (SELECT extnamespace FROM pg_extension WHERE extname = 'pg_trgm');
BEGIN
    IF home IS NOT NULL THEN
        EXECUTE format('CREATE INDEX products_parts ON products USING gin (fold_text(name) %1$s.gin_trgm_ops, sku %1$s.gin_trgm_ops)', home);
    END IF;
END $$;
