DROP FUNCTION revise_disputes CASCADE;
DROP TABLE dispute_revision;
