DROP TRIGGER edits_queue_buyers ON order_edits;
