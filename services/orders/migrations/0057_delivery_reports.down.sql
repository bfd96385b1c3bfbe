DROP FUNCTION queue_delivery_report CASCADE;
DROP TABLE delivery_reports;
