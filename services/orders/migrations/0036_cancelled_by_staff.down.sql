ALTER TABLE orders DROP COLUMN cancelled_by_staff;
