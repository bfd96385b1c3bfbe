ALTER TABLE destinations DROP COLUMN tax_category, DROP COLUMN exemption_reason;
