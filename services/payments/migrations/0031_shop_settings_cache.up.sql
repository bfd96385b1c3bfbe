CREATE TABLE shop_settings_cache (
    only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    revision bigint NOT NULL,
    settings jsonb NOT NULL
);
COMMENT ON TABLE shop_settings_cache IS 'The last known shop settings, for a start while the cart service is down (ADR 39)';

-- Release 0.5.0 records going live only in shop_mode.
CREATE FUNCTION cache_shop_mode() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    UPDATE shop_settings_cache SET settings = settings || jsonb_build_object('live', NEW.live);
    RETURN NULL;
END $$;
CREATE TRIGGER shop_mode_caches AFTER INSERT OR UPDATE ON shop_mode FOR EACH ROW WHEN (NEW.live) EXECUTE FUNCTION cache_shop_mode();
