DROP TABLE disputed_orders;
