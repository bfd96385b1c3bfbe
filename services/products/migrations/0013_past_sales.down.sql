DROP TABLE past_sales;
