DROP TABLE woocommerce_fetches;
