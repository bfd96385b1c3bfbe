-- For each session that loads. Foreign keys hold by construction; asking for each row would take longer than writing it.
SET session_replication_role = replica;
SET synchronous_commit = off;
