-- The country of an imported order, or GB-NIR for Northern Ireland.
CREATE FUNCTION imported_country(record jsonb) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN CASE WHEN record #>> '{shipping_address,country_code}' = 'GB' AND record #>> '{shipping_address,postal_code}' ILIKE 'BT%' THEN 'GB-NIR'
    ELSE coalesce(nullif(record #>> '{shipping_address,country_code}', ''), record #>> '{billing_address,country_code}') END;

-- Outlasts the addresses, because the VAT threshold covers up to two years.
ALTER TABLE imported_orders ADD COLUMN kept_country text;

-- Keeps an imported order's country when expiry, erasure or a restore removes its addresses, also in the previous release.
CREATE FUNCTION keep_imported_country() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    NEW.kept_country := imported_country(OLD.record);
    RETURN NEW;
END $$;
CREATE TRIGGER keep_imported_country BEFORE UPDATE OF erased ON imported_orders
    FOR EACH ROW WHEN (OLD.erased IS NULL AND NEW.erased IS NOT NULL) EXECUTE FUNCTION keep_imported_country();
