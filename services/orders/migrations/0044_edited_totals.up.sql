-- An edit that adds lines changes what its customer has spent.
CREATE TRIGGER edits_queue_buyers AFTER INSERT ON order_edits FOR EACH ROW EXECUTE FUNCTION queue_buyers();
