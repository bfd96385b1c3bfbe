DROP FUNCTION app_name;
DROP TABLE app_payments;
