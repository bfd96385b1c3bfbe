DROP TABLE imported_reviews, fetched_records;
