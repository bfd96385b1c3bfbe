-- The released columns keep their type, so that earlier releases go on reading and writing three decimals.
ALTER TABLE tax_rates ADD COLUMN exact_percent numeric(7,4);
ALTER TABLE destinations ADD COLUMN exact_tax_percent numeric(7,4);
COMMENT ON COLUMN tax_rates.exact_percent IS 'the rate with four decimals; valid only while it rounds to percent';
COMMENT ON COLUMN destinations.exact_tax_percent IS 'the rate with four decimals; valid only while it rounds to tax_percent';
