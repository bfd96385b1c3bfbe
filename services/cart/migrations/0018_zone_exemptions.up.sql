ALTER TABLE destinations
    ADD COLUMN tax_category     text CONSTRAINT destinations_tax_category CHECK (tax_category IN ('Z', 'E', 'G')),
    ADD COLUMN exemption_reason text;
COMMENT ON COLUMN destinations.tax_category IS
    'why tax_percent is 0, as a VAT category of EN 16931; null if nobody said. Release 0.2.0 keeps it above 0, where it is ignored';
