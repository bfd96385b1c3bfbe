DROP TABLE new_guests;
