CREATE TABLE edit_holds (
    order_id uuid NOT NULL REFERENCES order_holds ON DELETE CASCADE,
    edit_id  uuid NOT NULL,
    lines    jsonb,
    PRIMARY KEY (order_id, edit_id)
);
COMMENT ON COLUMN edit_holds.lines IS 'the units that an edit added to inventory_reservations; null once it is abandoned';
