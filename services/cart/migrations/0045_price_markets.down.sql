DROP TABLE price_markets;
