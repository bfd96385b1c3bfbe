-- The country of an imported order, or GB-NIR for Northern Ireland.
CREATE FUNCTION imported_country(record jsonb) RETURNS text LANGUAGE sql IMMUTABLE PARALLEL SAFE
RETURN CASE WHEN record #>> '{shipping_address,country_code}' = 'GB' AND record #>> '{shipping_address,postal_code}' ILIKE 'BT%' THEN 'GB-NIR'
    ELSE coalesce(nullif(record #>> '{shipping_address,country_code}', ''), record #>> '{billing_address,country_code}') END;

-- Set when the addresses expire, because the VAT threshold covers up to two years.
ALTER TABLE imported_orders ADD COLUMN kept_country text;
