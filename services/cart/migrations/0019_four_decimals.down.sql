ALTER TABLE tax_rates DROP COLUMN exact_percent;
ALTER TABLE destinations DROP COLUMN exact_tax_percent;
