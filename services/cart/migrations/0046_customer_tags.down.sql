DROP TABLE customer_tags, customer_tag_feed;
