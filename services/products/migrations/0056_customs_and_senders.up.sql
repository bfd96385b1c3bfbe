ALTER TABLE products ADD COLUMN tariff_code text, ADD COLUMN origin_country text;
COMMENT ON COLUMN products.tariff_code IS 'Customs tariff (HS) code of 6 to 12 digits';
COMMENT ON COLUMN products.origin_country IS 'ISO 3166-1 alpha-2 code of the country of origin';
ALTER TABLE waiting_stock ADD COLUMN tariff_code text, ADD COLUMN origin_country text;
ALTER TABLE locations ADD COLUMN address jsonb;
COMMENT ON COLUMN locations.address IS 'The business address that shipping labels name as the sender; null for the seller''s';
