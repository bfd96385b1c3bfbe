ALTER TABLE orders DROP COLUMN hold, DROP COLUMN hold_lost, DROP COLUMN was_held;
