DROP INDEX imported_buyers_phone;
