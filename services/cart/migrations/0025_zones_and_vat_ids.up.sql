ALTER TABLE destinations
    ADD COLUMN zone_id   uuid REFERENCES destinations ON DELETE SET NULL,
    ADD COLUMN zone_name text;
COMMENT ON COLUMN destinations.zone_id IS 'In a zone of many countries, the row that has its shipping methods; that row names itself';
CREATE INDEX destinations_of_zone ON destinations (zone_id);

ALTER TABLE carts ADD COLUMN vat_id_check jsonb;
COMMENT ON COLUMN carts.vat_id_check IS 'The buyer''s VAT ID, and the response of VIES';
