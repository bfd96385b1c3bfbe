-- NOT VALID: existing rows have only the default, and need not be read.
ALTER TABLE order_items
    ADD COLUMN written_off integer NOT NULL DEFAULT 0,
    ADD CONSTRAINT order_items_written_off_check CHECK (written_off BETWEEN 0 AND cancelled) NOT VALID;
COMMENT ON COLUMN order_items.written_off IS 'cancelled units that were not restocked; release 0.2.0 does not count them';
