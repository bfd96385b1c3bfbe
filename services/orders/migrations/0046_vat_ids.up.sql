ALTER TABLE orders ADD COLUMN vat_id_check jsonb;
COMMENT ON COLUMN orders.vat_id_check IS 'The buyer''s VAT ID and the response of VIES. It proves a sale without VAT, so only its name is erased';

CREATE OR REPLACE FUNCTION erase_checkout_details() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.customer_note := NULL;
    NEW.network := NULL;
    NEW.vat_id_check := NEW.vat_id_check - 'name';
    RETURN NEW;
END $$;
