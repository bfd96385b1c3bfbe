DROP TRIGGER sales_are_recorded ON timeline;
DROP FUNCTION record_confirmed_sale, record_sales;
DROP TABLE sales;
DELETE FROM order_refunds WHERE NOT EXISTS (SELECT FROM orders WHERE id = order_id);
ALTER TABLE order_refunds ADD FOREIGN KEY (order_id) REFERENCES orders ON DELETE CASCADE;
