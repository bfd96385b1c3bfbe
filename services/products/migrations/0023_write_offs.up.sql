ALTER TABLE order_holds ADD COLUMN untracked_restocks jsonb;
COMMENT ON COLUMN order_holds.untracked_restocks IS
    'restocked units by product id, of products that were sold untracked and so have no reservation line';

-- NOT VALID: existing rows have only the default, and need not be read.
ALTER TABLE inventory_reservations
    ADD COLUMN written_off integer NOT NULL DEFAULT 0,
    ADD CONSTRAINT inventory_reservations_written_off CHECK (written_off BETWEEN 0 AND quantity) NOT VALID;
COMMENT ON COLUMN inventory_reservations.written_off IS 'unshipped units that were cancelled without restocking';
