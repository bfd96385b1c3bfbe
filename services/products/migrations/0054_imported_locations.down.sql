ALTER TABLE waiting_stock DROP COLUMN location_shares;
ALTER TABLE imported_variants DROP COLUMN location_shares;
