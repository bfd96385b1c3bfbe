DROP TABLE tag_changes;
DROP FUNCTION record_tag_change, next_tag_position CASCADE;
DROP SEQUENCE tag_positions;
