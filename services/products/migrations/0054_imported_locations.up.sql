ALTER TABLE imported_variants ADD COLUMN location_shares jsonb;
COMMENT ON COLUMN imported_variants.location_shares IS 'Units in the last inventory file, by location, except the default one';
ALTER TABLE waiting_stock ADD COLUMN location_shares jsonb;
COMMENT ON COLUMN waiting_stock.location_shares IS 'The part of quantity at each location, except the default one';
