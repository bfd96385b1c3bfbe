CREATE OR REPLACE FUNCTION erase_checkout_details() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.customer_note := NULL;
    NEW.network := NULL;
    RETURN NEW;
END $$;
ALTER TABLE orders DROP COLUMN vat_id_check;
