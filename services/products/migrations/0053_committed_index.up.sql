-- online: indexes
CREATE INDEX IF NOT EXISTS inventory_reservations_unsettled ON inventory_reservations (product_id)
    WHERE quantity > settled AND released_at IS NULL;
