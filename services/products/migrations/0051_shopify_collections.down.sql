DROP TABLE old_variant_ids;
DROP TABLE imported_members;
