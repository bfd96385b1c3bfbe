ALTER TABLE order_holds DROP COLUMN untracked_restocks;
ALTER TABLE inventory_reservations DROP COLUMN written_off;
